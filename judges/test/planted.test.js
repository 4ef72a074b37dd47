// Plants mistakes in the policies that the tests' local clouds really had. Needs the record that run.sh has decoded.
import assert from 'node:assert/strict';
import process from 'node:process';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { records } from '../iam/evaluation.js';
import { judge } from '../iam/judge.js';

const DECODED = fileURLToPath(new URL('../target/decoded', import.meta.url));

// The mistake, a call that it breaks, the right and the wrong text in the policies, and the action that is then denied.
const MISTAKES = [
  ['a wrong ARN of a group', 'SetDesiredCapacity', ':*:autoScalingGroupName/', ':', 'autoscaling:SetDesiredCapacity'],
  ['a wrong ARN of a queue', 'SendMessage', /(:sqs:[^:]+:\d+:)/g, '$1queue/', 'sqs:SendMessage'],
  ['a wrong ARN of a table', 'PutItem', ':table/', ':table:', 'dynamodb:PutItem'],
  ['a wrong tag key', 'AttachVolume', 'ResourceTag/apiarist:cluster', 'ResourceTag/apiarist:swarm', 'ec2:AttachVolume'],
  ['ResourceTag for RequestTag', 'CreateTargetGroup', 'aws:RequestTag/', 'aws:ResourceTag/', 'elasticloadbalancing:CreateTargetGroup'],
  ['no CreateTags', 'CreateVolume', '"ec2:CreateTags"', '"ec2:DescribeTags"', 'ec2:CreateTags'],
  ['a wrong CreateAction', 'CreateVolume', 'CreateAction":"CreateVolume"', 'CreateAction":"CreateSnapshot"', 'ec2:CreateTags'],
  ['a wrong trust policy', 'AssumeRole', /(PrincipalArn":\[?"[^"]*-worker-)/g, '$1other', 'sts:AssumeRole'],
  ['too wide a Deny', 'DescribeInstances', '"ec2:DescribeNetworkInterfaces"', '"ec2:Describe*"', 'ec2:DescribeInstances'],
];

const isCallOfFunction = (entry, operation) => entry.operation === operation && /assumed-role/.test(entry.caller);

/** The shortest record with each call. It keeps only the successful calls to that service, and those that show groups and roles. */
const samples = new Map();
for (const all of records(DECODED)) {
  const record = all.filter(entry => entry.kind === 'resource' || entry.output);
  for (const [, operation] of MISTAKES) {
    const call = record.find(entry => isCallOfFunction(entry, operation));
    const sample = record.filter(it => it.kind === 'resource' || [call?.service, 'autoscaling', 'sts'].includes(it.service));
    if (call && sample.length < (samples.get(operation)?.length ?? Infinity)) samples.set(operation, sample);
  }
}

async function deniedActions(record) {
  const { findings } = await judge([record], [], { neverCalled: [], untested: [], denied: [] });
  return findings.filter(it => it.endsWith('Denied')).map(it => it.split(' ')[1]);
}

for (const [mistake, operation, right, wrong, action] of MISTAKES) {
  // Some calls are only made by tests with engines.
  const skip = process.env.JUDGED !== '--all' && !samples.has(operation) && `no test of this run has called ${operation}`;
  test(`finds ${mistake}`, { skip }, async () => {
    const record = samples.get(operation) ?? assert.fail(`no function has called ${operation}`);
    const plant = entry => (entry.type?.startsWith('AWS::IAM::') ? JSON.parse(JSON.stringify(entry).replaceAll(right, wrong)) : entry);

    assert.deepEqual(await deniedActions(record), []);
    assert.ok((await deniedActions(record.map(plant))).includes(action));
  });
}
