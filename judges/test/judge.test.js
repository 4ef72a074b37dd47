import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Account } from '../iam/account.js';
import { judge } from '../iam/judge.js';

const resource = (type, ref, properties) => ({ kind: 'resource', type: `AWS::${type}`, ref, properties });
const role = (actions, more = {}) => ({
  AssumeRolePolicyDocument: { Statement: [{ Principal: { Service: 'ec2.amazonaws.com' } }] },
  Policies: [{ PolicyDocument: { Version: '2012-10-17', Statement: [{ Effect: 'Allow', Action: actions, Resource: '*', ...more }] } }],
});
const allowing = (actions, more) => resource('IAM::Role', 'node', role(actions, more));
const call = (action, input = {}) => {
  const [service, operation] = action.split(':');
  return { kind: 'call', caller: 'arn:aws:sts::000000000000:assumed-role/node/i-1', service, operation, input };
};
const reason = (action, result = 'ImplicitlyDenied') => [{ roles: ['instance'], actions: [action], reason: 'A test.', result }];
const run = (record, reasons, stacks = []) => judge([record], stacks, { neverCalled: [], untested: [], denied: [], ...reasons });

const USED = 'ec2:DescribeInstances';
const OTHER = 'ec2:DescribeVolumes';

async function assertFinds(result, ...patterns) {
  const { findings } = await result;
  assert.equal(findings.length, patterns.length, findings.join('\n'));
  patterns.forEach((pattern, index) => assert.match(findings[index], pattern));
}

test('accepts an allowed call', () => assertFinds(run([allowing(USED), call(USED)])));

test('fails on a record without calls of roles', () =>
  assertFinds(run([allowing(USED), { ...call(USED), caller: 'arn:aws:iam::000000000000:user/local' }]), /no role has made a call/));

test('fails on a call whose resource it cannot name', () =>
  assertFinds(run([allowing(USED), call(USED), call('ec2:AttachVolume', { VolumeId: 'vol-1' })]), /cannot name the resource of ec2:AttachVolume/));

test('fails on a call that is no action', () =>
  assertFinds(run([allowing(USED), call(USED), call('ec2:Swarm')]), /cannot name the action of ec2:Swarm/));

test('evaluates the partition key of a query', async () => {
  const table = resource('DynamoDB::Table', 'state', { KeySchema: [{ AttributeName: 'pk', KeyType: 'HASH' }] });
  const journalOnly = allowing('dynamodb:Query', { Condition: { 'ForAllValues:StringLike': { 'dynamodb:LeadingKeys': 'journal#*' } } });
  const query = key =>
    call('dynamodb:Query', {
      TableName: 'state',
      KeyConditionExpression: 'sk = :s AND #p = :p',
      ExpressionAttributeNames: { '#p': 'pk' },
      ExpressionAttributeValues: { ':s': { S: 'journal#1' }, ':p': { S: key } },
    });

  await assertFinds(run([table, journalOnly, query('journal#1')]));
  await assertFinds(run([table, journalOnly, query('lease')]), /dynamodb:Query on .*table\/state: ImplicitlyDenied/);
  await assertFinds(run([journalOnly, query('lease')]), /cannot name the partition key/, /no role has made a call/);
});

test('reports only the calls that were made after a run of some tests', async () => {
  const reasons = { neverCalled: [], untested: reason('ec2:DescribeImages'), denied: reason('ec2:DescribeSubnets') };
  const some = record => judge([record], [], reasons, false);

  await assertFinds(some([allowing([USED, OTHER]), call(USED)]));
  await assertFinds(some([allowing(USED), call(OTHER)]), /ec2:DescribeVolumes on .*: ImplicitlyDenied/);
});

test('needs a reason for an unused action', async () => {
  const record = [allowing([USED, OTHER]), call(USED)];

  await assertFinds(run(record), /instance ec2:DescribeVolumes is allowed, but no test uses it/);
  await assertFinds(run(record, { neverCalled: reason(OTHER) }));
  await assertFinds(run(record, { untested: reason(OTHER) }));
});

test('needs a reason for an action of a stack that no test deploys', () => {
  const stack = Account.ofTemplate(JSON.stringify({ Resources: { Node: { Type: 'AWS::IAM::Role', Properties: role(OTHER) } } }));

  return assertFinds(run([allowing(USED), call(USED)], {}, [stack]), /ec2:DescribeVolumes is allowed, but no test uses it/);
});

test('accepts a denial only with a reason', async () => {
  const record = [allowing(USED), call(USED), call(OTHER)];

  await assertFinds(run(record), /instance ec2:DescribeVolumes on \*: ImplicitlyDenied/);
  await assertFinds(run(record, { denied: reason(OTHER) }));
  await assertFinds(run(record, { denied: reason(OTHER, 'ExplicitlyDenied') }), /ImplicitlyDenied/);
});

test('does not count an expected denial as a use', () => {
  const neverAllowed = allowing(USED, { Condition: { StringEquals: { 'aws:SecureTransport': 'false' } } });

  return assertFinds(
    run([neverAllowed, call(USED)], { denied: reason(USED) }),
    /ec2:DescribeInstances is allowed, but no test uses it/,
  );
});

test('fails on stale reasons', async () => {
  const record = [allowing(USED), call(USED)];

  await assertFinds(run(record, { untested: reason(OTHER) }), /is not allowed: remove its reason/);
  await assertFinds(run(record, { neverCalled: reason(USED) }), /is called: remove its reason/);
  await assertFinds(run(record, { denied: reason(USED) }), /was not denied: remove its reason/);
});

test('only notes the use of an untested action, which may depend on timing', async () => {
  const { findings, notes } = await run([allowing(USED), call(USED)], { untested: reason(USED) });

  assert.deepEqual(findings, []);
  assert.match(notes.join(), /instance ec2:DescribeInstances was used/);
});
