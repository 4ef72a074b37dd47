package dev.apiarist.http;

import dev.apiarist.request.ScalingPolicy;
import dev.apiarist.settings.ServiceRole;
import java.util.List;

/**
 * What the HTTP API needs to know about its cluster.
 *
 * @param cluster the cluster's name, for metrics
 * @param tokens the owner's tokens, which may use every endpoint
 * @param alertTokens tokens for alerts and metrics, which may scale, replicate, reschedule and read
 * @param defaultWorkerGroup short name of the worker group for requests that name none; empty text
 *     if the cluster has no worker group, which disables node scaling (404)
 * @param services how services are scaled
 * @param ingressAddress the host name of the load balancer; empty text if the cluster has none
 * @param ingressPorts the ports of the load balancer, such as {@code 80/tcp}
 */
public record RequestSettings(
    String cluster,
    BearerTokens tokens,
    BearerTokens alertTokens,
    String defaultWorkerGroup,
    WebhookSettings webhook,
    ScalingPolicy.ServiceDefaults services,
    String ingressAddress,
    List<String> ingressPorts,
    List<ServiceRole> roles) {}
