"""template.py TEMPLATE...: runs cfn-lint, and checks the rules of AWS's APIs that cfn-lint does not know.

CloudFormation passes most properties to the operation that creates the resource, under the same name. So the rules of
that operation's model apply to them. Exits with 1 after a finding.
"""

import json
import re
import sys
from collections.abc import Iterator
from dataclasses import dataclass
from itertools import chain
from pathlib import Path
from typing import Any

import cfnlint.api
from botocore.model import Shape

import shapes

IGNORED_LINT_RULES = [
    "W3005",  # The CDK writes a DependsOn that a Ref already implies.
    "W3010",  # A configuration may name its zones.
]

# AWS::Service::Thing is created by the operation CreateThing of that service, with these exceptions.
SERVICES = {"CertificateManager": "acm", "ElasticLoadBalancingV2": "elbv2"}
OPERATIONS = {
    "AutoScaling::LifecycleHook": "PutLifecycleHook",
    "AutoScaling::WarmPool": "PutWarmPool",
    "CertificateManager::Certificate": "RequestCertificate",
    "CloudWatch::Alarm": "PutMetricAlarm",
    "CloudWatch::Dashboard": "PutDashboard",
    "CloudWatch::LogAlarm": "PutLogAlarm",
    "DynamoDB::GlobalTable": "CreateTable",
    "EC2::EIP": "AllocateAddress",
    "EC2::FlowLog": "CreateFlowLogs",
    "EC2::Instance": "RunInstances",
    "EC2::SecurityGroupEgress": "AuthorizeSecurityGroupEgress",
    "EC2::SecurityGroupIngress": "AuthorizeSecurityGroupIngress",
    "EC2::SubnetRouteTableAssociation": "AssociateRouteTable",
    "EC2::VPCGatewayAttachment": "AttachInternetGateway",
    "Events::Rule": "PutRule",
    "IAM::ManagedPolicy": "CreatePolicy",
    "IAM::Policy": "PutRolePolicy",
    "Lambda::EventInvokeConfig": "PutFunctionEventInvokeConfig",
    "Lambda::Permission": "AddPermission",
    "Lambda::Url": "CreateFunctionUrlConfig",
    "Logs::MetricFilter": "PutMetricFilter",
    "Route53::RecordSet": "ChangeResourceRecordSets",
    "S3::BucketPolicy": "PutBucketPolicy",
    "SNS::Subscription": "Subscribe",
    "SNS::TopicPolicy": "SetTopicAttributes",
    "SQS::QueuePolicy": "SetQueueAttributes",
    "SSM::Parameter": "PutParameter",
}

# The longest values, so that what fits here fits everywhere.
PSEUDO_PARAMETERS = {
    "AWS::AccountId": "123456789012",
    "AWS::Partition": "aws",
    "AWS::Region": "ap-southeast-2",
    "AWS::URLSuffix": "amazonaws.com",
}

# https://docs.aws.amazon.com/AWSEC2/latest/UserGuide/user-data.html
USER_DATA_BYTES = 16384
# https://docs.aws.amazon.com/lambda/latest/dg/gettingstarted-limits.html
ENVIRONMENT_BYTES = 4096
# https://docs.aws.amazon.com/IAM/latest/UserGuide/reference_iam-quotas.html
INLINE_POLICIES_CHARACTERS = 10240
# The documentation of Name in CreateLoadBalancer and CreateTargetGroup.
LOAD_BALANCING_NAME = re.compile(r"(?!-)[a-zA-Z0-9-]{1,32}(?<!-)")


class Incomplete(str):
    """A text without its parts that only a deployment decides."""


@dataclass(frozen=True)
class Resolver:
    """Replaces intrinsic functions with their values, as far as the template decides them."""

    parameters: dict[str, str]
    conditions_hold: bool

    def resolve(self, tree: Any) -> Any:
        match tree:
            case {"Ref": name}:
                return self.parameters.get(name, Incomplete())
            case {"Fn::If": [_, then, otherwise]}:
                return self.resolve(then if self.conditions_hold else otherwise)
            case {"Fn::Base64": text}:
                return self.resolve(text)
            case {"Fn::Join": [separator, list(parts)]}:
                return self._join(separator, parts)
            case {"Fn::Sub": str(text)} | {"Fn::Sub": [text, _]}:
                parts = re.split(r"\$\{([^!][^}]*)}", text)
                return self._join("", [{"Ref": it} if i % 2 else it.replace("${!", "${") for i, it in enumerate(parts)])
            case dict() if any(key.startswith("Fn::") for key in tree):
                return Incomplete()
            case dict():
                return {key: self.resolve(value) for key, value in tree.items()}
            case list():
                return [self.resolve(item) for item in tree]
        return tree

    def _join(self, separator: str, parts: list[Any]) -> str:
        resolved = self.resolve(parts)
        text = separator.join(map(str, resolved))
        return Incomplete(text) if any(isinstance(part, Incomplete) for part in resolved) else text


def judge(text: str) -> list[str]:
    matches = cfnlint.api.lint(text, config={"ignore_checks": IGNORED_LINT_RULES})
    linted = [f"{'/'.join(map(str, getattr(it, 'path', [])))}: {it.rule.id} {it.message}" for it in matches]
    return linted + sorted(api_rules(json.loads(text)))


def api_rules(template: dict[str, Any]) -> set[str]:
    defaults = {
        name: str(parameter["Default"])
        for name, parameter in template.get("Parameters", {}).items()
        if parameter["Type"] == "String" and parameter.get("Default")
    }
    findings: set[str] = set()
    for conditions_hold in (True, False):
        resolver = Resolver(defaults | PSEUDO_PARAMETERS, conditions_hold)
        for name, resource in template["Resources"].items():
            # CloudFormation's own types, such as a wait condition, call no API.
            if resource["Type"].startswith("AWS::") and not resource["Type"].startswith("AWS::CloudFormation::Wait"):
                kind, properties = (
                    resource["Type"].removeprefix("AWS::"),
                    resolver.resolve(resource.get("Properties", {})),
                )
                policies = resolver.resolve(inline_policies(template["Resources"], name))
                found = chain(modelled_rules(kind, properties), documented_rules(kind, properties, policies))
                findings.update(f"{name}: {finding}" for finding in found)
    return findings


def inline_policies(resources: dict[str, Any], role: str) -> list[Any]:
    """Returns the documents in a role, and those of the resources that add one to it."""
    own = resources[role].get("Properties", {}).get("Policies", [])
    separate = [it["Properties"] for it in resources.values() if it["Type"] == "AWS::IAM::Policy"]
    return [it["PolicyDocument"] for it in own + [it for it in separate if {"Ref": role} in it.get("Roles", [])]]


def modelled_rules(kind: str, properties: dict[str, Any]) -> Iterator[str]:
    service, thing = kind.split("::")
    model = shapes.model(SERVICES.get(service, service.lower()))
    wanted = OPERATIONS.get(kind, f"Create{thing}").lower()
    operation = next((name for name in model.operation_names if name.lower() == wanted), None)
    if operation is None:
        yield f"cannot name the operation that creates {kind}: extend template.py"
        return
    shape = model.operation_model(operation).input_shape
    yield from violations(shape, properties, "")
    # The properties of security groups have other names than in the API.
    if kind == "EC2::SecurityGroup":
        yield from violations(shape.members["Description"], properties["GroupDescription"], "/GroupDescription")
    for rule in objects(properties):
        if "IpProtocol" in rule:
            yield from violations(model.shape_for("IpRange"), rule, "/rule")


def violations(shape: Shape, value: Any, path: str) -> Iterator[str]:
    """Skips what has another form in CloudFormation than in the API. cfn-lint checks the form."""
    match shape.type_name, value:
        case "structure", dict():
            members = {name.lower(): member for name, member in shape.members.items()}
            for name, member in value.items():
                if name.lower() in members:
                    yield from violations(members[name.lower()], member, f"{path}/{name}")
        case "map", dict():
            for key, item in value.items():
                yield from violations(shape.key, key, path)
                yield from violations(shape.value, item, f"{path}/{key}")
        case "list", list():
            yield from (f"{path} {it}" for it in shapes.violations_of_part(shape, value))
            for item in value:
                yield from violations(shape.member, item, path)
        case "string", Incomplete():
            yield from (f"{path} {it}" for it in shapes.violations_of_part(shape, value))
        case ("string", str()) | ("integer" | "long" | "double", int() | float()):
            yield from (f"{path} {it}" for it in shapes.violations(shape, value))


def documented_rules(kind: str, properties: dict[str, Any], policies: list[Any]) -> Iterator[str]:
    if len(properties.get("LaunchTemplateData", {}).get("UserData", "").encode()) > USER_DATA_BYTES:
        yield f"the user data has more than {USER_DATA_BYTES} bytes"
    if len(compact(properties.get("Environment", {}).get("Variables", {})).encode()) > ENVIRONMENT_BYTES:
        yield f"the environment has more than {ENVIRONMENT_BYTES} bytes"
    if sum(len(compact(it)) for it in policies) > INLINE_POLICIES_CHARACTERS:
        yield f"the inline policies have more than {INLINE_POLICIES_CHARACTERS} characters"
    name = properties.get("Name", Incomplete()) if kind.startswith("ElasticLoadBalancingV2::") else Incomplete()
    if not isinstance(name, Incomplete) and not LOAD_BALANCING_NAME.fullmatch(name):
        yield f"/Name does not match {LOAD_BALANCING_NAME.pattern}"
    for policy in objects(properties):
        sids = [statement["Sid"] for statement in policy.get("Statement", []) if "Sid" in statement]
        if len(sids) > len(set(sids)):
            yield "a policy has the same Sid twice"


def compact(tree: Any) -> str:
    return json.dumps(tree, separators=(",", ":"), ensure_ascii=False)


def objects(tree: Any) -> Iterator[dict[str, Any]]:
    if isinstance(tree, dict):
        yield tree
    for child in tree.values() if isinstance(tree, dict) else tree if isinstance(tree, list) else ():
        yield from objects(child)


def main(files: list[Path]) -> int:
    findings = [f"{file}: {it}" for file in files for it in judge(file.read_text(encoding="utf-8"))]
    print(*findings, f"template: {len(files)} templates, {len(findings)} findings", sep="\n")
    return 1 if findings or not files else 0


if __name__ == "__main__":
    sys.exit(main([Path(argument) for argument in sys.argv[1:]]))
