/**
 * In-memory fakes of Docker Swarm, Auto Scaling, EC2 and the stores. They follow the rules of the
 * real services. Time only advances when a test calls {@code tick()}.
 */
@NullMarked
package dev.apiarist.fake.scenario;

import org.jspecify.annotations.NullMarked;
