"""Tests roles.py, whose folder must be in PYTHONPATH. `./apiarist test RolesProgramTest` runs them."""

from __future__ import annotations

import json
import threading
import time
import unittest

import roles
from fake_node import LOOPBACK, RESET, Api, Clock, Node

MINUTE = 60
# Longer than a client waits, so that no result depends on the machine's speed.
FOREVER = 100


class NodeTest(unittest.TestCase):
    def setUp(self) -> None:
        self.clock = Clock()
        self.log: list[str] = []
        self.configure(time=self.clock, log=self.log.append, STS_TIMEOUTS=(FOREVER,) * len(roles.STS_TIMEOUTS))
        self.configure(SHORT_WAIT=FOREVER, LONG_WAIT=FOREVER, CONFIRMATION_WAIT=FOREVER)
        self.configure(LIST_INTERVAL=float("inf"))
        roles.Handler.timeout = FOREVER
        self.node = Node(self.clock, {"orders": "wide", "billing": "wide", "mail": "apiarist.shop.mail"})
        self.addCleanup(self.node.close)
        self.web = self.node.start("web", "orders")

    def configure(self, **values: object) -> None:
        for name, value in values.items():
            self.addCleanup(setattr, roles, name, getattr(roles, name))
            setattr(roles, name, value)

    def hang_once(self, api: Api) -> threading.Event:
        end = threading.Event()
        api.delays.append(end.wait)
        self.addCleanup(end.set)
        return end

    def hold_credentials_for(self, minutes: float) -> None:
        self.assertEqual(self.web.ask(), "wide web 1")
        self.clock.sleep(minutes * MINUTE)


class RenewalTest(NodeTest):
    def test_a_service_shares_credentials_for_half_of_their_life(self) -> None:
        self.hold_credentials_for(29)
        self.assertEqual(self.node.start("web", "orders").ask(), "wide web 1")
        self.clock.sleep(2 * MINUTE)
        self.assertEqual(self.web.ask(), "wide web 2")

    def test_one_failed_call_fails_no_request(self) -> None:
        for status in (400, 403, 500, RESET):
            with self.subTest(status):
                self.clock.sleep(61 * MINUTE)
                self.node.sts.failures = [status]
                self.assertRegex(self.web.ask(), "^wide web")
                self.assertEqual(self.node.sts.failures, [])

    def test_repeats_a_call_that_hangs(self) -> None:
        self.configure(STS_TIMEOUTS=(0.1, 5, FOREVER))
        self.hang_once(self.node.sts)
        self.assertEqual(self.web.ask(), "wide web 1")

    def test_backs_off_after_three_failures(self) -> None:
        self.node.sts.failures = [400] * 3
        for _ in range(2):
            self.assertIn("Unavailable: STS answers 400", self.web.ask())
        self.clock.sleep(5)
        self.assertEqual(self.web.ask(), "wide web 1")

    def test_serves_credentials_in_an_outage_until_they_expire(self) -> None:
        self.hold_credentials_for(59)
        self.node.sts.failures = [503] * 100
        self.assertEqual(self.web.ask(), "wide web 1")
        self.assertIn("cannot renew the role orders for web", self.log[0])
        self.clock.sleep(MINUTE)
        self.assertIn("Unavailable: STS answers 503", self.web.ask())

    def test_waits_briefly_while_minutes_are_left(self) -> None:
        self.hold_credentials_for(57)
        self.configure(SHORT_WAIT=0)
        self.hang_once(self.node.sts)
        self.assertEqual(self.web.ask(), "wide web 1")

    def test_waits_longer_when_little_time_is_left(self) -> None:
        self.hold_credentials_for(58.5)
        self.configure(SHORT_WAIT=0)
        self.node.sts.delays = [lambda: time.sleep(0.05)]
        self.assertEqual(self.web.ask_at_once(3), ["wide web 2"] * 3)

    def test_waits_briefly_in_a_known_outage(self) -> None:
        self.hold_credentials_for(58.5)
        self.node.sts.failures = [503] * 3
        self.hold_credentials_for(1)
        self.configure(SHORT_WAIT=0)
        self.hang_once(self.node.sts)
        self.assertEqual(self.web.ask(), "wide web 1")


class ChangedRoleTest(NodeTest):
    def test_takes_a_new_arn_while_another_entry_keeps_the_old_one(self) -> None:
        self.hold_credentials_for(31)
        self.node.entries["orders"] = "narrow"
        self.assertEqual(self.web.ask(), "narrow web 2")
        self.assertEqual(json.loads(self.node.file.read_text()), self.node.arns())

    def test_refuses_a_removed_role_while_another_entry_keeps_its_arn(self) -> None:
        self.hold_credentials_for(31)
        del self.node.entries["orders"]
        self.assertIn("AccessDenied: this node's group has no role 'orders'", self.web.ask())

    def test_takes_a_new_arn_after_that_of_another_cluster(self) -> None:
        with Node(self.clock, dict.fromkeys(["orders", "billing"], "apiarist.other.orders")) as node:
            node.entries["orders"] = "narrow"
            self.assertEqual(node.start("web", "orders").ask(), "narrow web 1")

    def test_one_failed_call_of_enroll_hides_no_change(self) -> None:
        self.node.entries["orders"] = "narrow"
        self.node.enroll.failures = [503]
        self.assertEqual(self.web.ask(), "narrow web 1")

    def test_keeps_the_known_roles_while_enroll_is_down(self) -> None:
        self.node.enroll.failures = [503] * 100
        self.assertEqual(self.web.ask(), "wide web 1")
        self.assertEqual(self.log, ["cannot update the list of roles: enroll answers 503"])

    def test_applies_a_late_answer_of_enroll_at_once(self) -> None:
        self.configure(CONFIRMATION_WAIT=0)
        self.node.entries["orders"] = "narrow"
        end = self.hang_once(self.node.enroll)
        self.assertEqual(self.web.ask(), "wide web 1")
        end.set()
        self.node.finish_calls()
        self.assertEqual(self.web.ask(), "narrow web 2")

    def test_applies_an_answer_of_enroll_that_arrives_during_the_call_of_sts(self) -> None:
        self.configure(CONFIRMATION_WAIT=0)
        self.node.entries["orders"] = "narrow"
        end = self.hang_once(self.node.enroll)

        def finish_enroll() -> None:
            end.set()
            self.node.server.roles.refresh.thread.join()

        self.node.sts.delays = [finish_enroll]
        self.assertEqual(self.web.ask(), "narrow web 2")

    def test_learns_of_a_change_without_a_request(self) -> None:
        self.node.entries["orders"] = "narrow"
        self.configure(LIST_INTERVAL=10 * MINUTE, CONFIRMATION_WAIT=0)
        self.node.server.service_actions()
        self.node.finish_calls()
        self.clock.sleep(9 * MINUTE)
        self.hang_once(self.node.enroll)
        self.assertEqual(self.web.ask(), "narrow web 1")
        left = self.node.server.sessions["orders", "web"].last.expires - self.clock.time()
        self.assertEqual(round(left / MINUTE), 51)

    def test_an_idle_node_with_roles_of_the_stack_calls_nothing(self) -> None:
        self.configure(LIST_INTERVAL=10 * MINUTE)
        with Node(self.clock, {"mail": "apiarist.shop.mail"}) as node:
            node.server.service_actions()
        self.assertEqual(node.enroll.calls, 0)

    def test_a_role_of_the_stack_needs_enroll_only_after_a_denial(self) -> None:
        job = self.node.start("job", "mail")
        self.assertEqual((job.ask(), self.node.enroll.calls), ("apiarist.shop.mail job 1", 0))
        self.node.entries["mail"] = "own"
        self.clock.sleep(61 * MINUTE)
        self.assertEqual(job.ask(), "own job 2")

    def test_asks_for_an_unknown_role_twice_a_minute(self) -> None:
        job = self.node.start("job", "reports")
        for _ in range(3):
            self.assertIn("has no role 'reports'", job.ask())
            self.clock.sleep(10)
        self.node.entries["reports"] = "new"
        self.assertEqual((job.ask(), self.node.enroll.calls), ("new job 1", 2))


class CallerTest(NodeTest):
    def test_refuses_another_role_and_logs_that_once(self) -> None:
        for _ in range(2):
            self.assertIn("AccessDenied", self.web.ask("billing"))
        self.assertEqual(self.log, ["refused web: this container was started with the role 'orders'"])

    def test_the_next_container_with_an_address_inherits_no_role(self) -> None:
        self.web.ask()
        self.web.stop()
        self.assertIn("was not started with", self.node.start("plain", "").ask("orders"))

    def test_refuses_a_role_from_the_image(self) -> None:
        self.node.engine["image"]["Config"]["Env"] = [roles.VARIABLE + "=/orders"]
        self.assertIn("remove it from the image", self.web.ask())

    def test_refuses_an_unknown_image(self) -> None:
        del self.node.engine["image"]
        self.assertIn("does not know this container's image", self.web.ask())

    def test_refuses_a_container_in_the_network_of_another(self) -> None:
        self.web.stop()
        self.assertIn("no container with a network of its own", self.node.start("side", "orders", "container:x").ask())

    def test_the_connection_decides_between_containers_with_one_address(self) -> None:
        nested, other = self.node.start("nested", "orders"), self.node.start("other", "billing")
        del self.node.engine[nested.identifier]
        self.assertEqual([it.ask() for it in (other, self.web)], ["wide other 1", "wide web 2"])
        self.assertIn("has not sent the request", nested.ask())

    def test_finds_the_connection_of_an_ipv6_socket(self) -> None:
        self.web.uses_ipv6 = True
        self.assertEqual(self.web.ask(), "wide web 1")

    def test_session_names_have_2_to_64_characters(self) -> None:
        self.assertEqual(self.node.start("x", "orders").ask(), "wide x_ 1")
        self.assertEqual(self.node.start("y" * 70, "orders").ask(), f"wide {'y' * 64} 2")


class LoadTest(NodeTest):
    def test_answers_a_hundred_requests_at_once_with_one_call(self) -> None:
        self.assertEqual(self.web.ask_at_once(100), ["wide web 1"] * 100)
        self.assertEqual((self.node.sts.calls, self.node.enroll.calls), (1, 1))

    def test_a_reading_of_the_connections_serves_only_those_accepted_before_it(self) -> None:
        network, before = roles.Network(self.web.process), self.clock.monotonic()
        self.web.list_connection(1001)
        self.web.list_connection(1002)
        self.assertTrue(network.has_opened(roles.Connection(LOOPBACK, 1001, LOOPBACK, before)))
        self.web.close_connections()
        self.assertTrue(network.has_opened(roles.Connection(LOOPBACK, 1002, LOOPBACK, before)))
        self.assertFalse(network.has_opened(roles.Connection(LOOPBACK, 1002, LOOPBACK, self.clock.monotonic())))

    def test_a_full_queue_takes_no_more_work(self) -> None:
        self.configure(MOST_THREADS=0, MOST_QUEUED=2)
        queue = roles.WorkQueue()
        self.assertEqual([queue.offer(lambda: None) for _ in range(3)], [True, True, False])


if __name__ == "__main__":
    unittest.main()
