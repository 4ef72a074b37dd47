// Evaluates the policies of examples/shop for its workflow, its worker and the people on call. run.sh synthesises the cluster.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { evaluate } from '../iam/evaluation.js';
import { ACCOUNT, REGION } from '../iam/permissions.js';

const arn = (service, name) => `arn:aws:${service}:${REGION}:${ACCOUNT}:${name}`;
const parameter = name => arn('ssm', `parameter/${name}`);
const STACK = arn('cloudformation', 'stack/Apiarist-shop/1');
const KEY = arn('kms', 'key/secrets');
const VALUES = { 'AWS::Partition': 'aws', 'AWS::Region': REGION, 'AWS::AccountId': ACCOUNT, 'AWS::StackId': STACK };

function resolve(_, it) {
  if (it?.['Fn::GetAtt']?.[0].includes('Backups')) return 'arn:aws:s3:::backups';
  if (it?.Ref) return VALUES[it.Ref] ?? it.Ref;
  if (Array.isArray(it?.['Fn::Join']?.[1])) return it['Fn::Join'][1].join(it['Fn::Join'][0]);
  if (typeof it?.['Fn::Sub'] === 'string') return it['Fn::Sub'].replace(/\$\{(.+?)}/g, (_, name) => VALUES[name]);
  return it?.['Fn::GetAtt']?.[0].includes('SecretsKey') ? KEY : it;
}

const TO_JSON = 'import json, sys, yaml; json.dump(yaml.safe_load(sys.stdin), sys.stdout)';
const cluster = JSON.parse(readFileSync('target/stacks/shop/Apiarist-shop.template.json', 'utf8'), resolve);
const own = JSON.parse(execFileSync('target/python/bin/python', ['-c', TO_JSON], { input: readFileSync('../examples/shop/deploy/aws.yml') }), resolve);
const find = matches => Object.values(cluster.Resources).map(it => it.Properties ?? {}).find(matches);
const managed = name => find(it => it.ManagedPolicyName === name.split('/').pop()).PolicyDocument;

const role = own.Resources.Role.Properties;
const WORKFLOW = [...role.ManagedPolicyArns.map(managed), ...role.Policies.map(it => it.PolicyDocument)];
const ON_CALL = [managed('apiarist-shop-on-call')];

// The evaluator drops an encryption context. Tags, which it compares in the same way, stand in for it in policies and requests.
const withKnownKeys = request => JSON.parse(JSON.stringify(request).replaceAll('kms:EncryptionContext:', 'aws:PrincipalTag/'));

async function assertAll(result, policies, calls) {
  for (const [action, resource = '*', keys = {}] of calls) {
    const resourcePolicy = resource === KEY ? find(it => it.Description?.startsWith('Encrypts the secrets')).KeyPolicy : undefined;
    assert.equal(await evaluate(withKnownKeys({ role: 'person', action, resource, keys, policies, resourcePolicy })), result, `${action} ${resource}`);
  }
}

const readSecret = name => [
  ['ssm:GetParameters', parameter(`apiarist/shop/${name}`)],
  ['kms:Decrypt', KEY, { 'kms:EncryptionContext:PARAMETER_ARN': parameter(`apiarist/shop/${name}`) }],
];
const manager = prefix => ({ [`${prefix}/apiarist:cluster`]: 'shop', [`${prefix}/apiarist:role`]: 'manager' });
const CONNECT = [
  ['ec2-instance-connect:SendSSHPublicKey', arn('ec2', 'instance/i-1'), { ...manager('aws:ResourceTag'), 'ec2:osuser': 'swarm' }],
  ['ssm:StartSession', arn('ec2', 'instance/i-1'), manager('ssm:resourceTag')],
];
const OWNERS_ONLY = [
  ...['webhook-token', 'webhook-token-previous', 'app-token-keys', 'ca-key', 'client-key'].flatMap(readSecret),
  ['ssm:GetParameter', parameter('apiarist/shop/webhook-token')],
  ['ssm:GetParametersByPath', parameter('apiarist/shop')],
  ['s3:GetObject', 'arn:aws:s3:::backups/swarm.tar.gz'],
  ['kms:Decrypt', KEY, { 'kms:EncryptionContext:aws:s3:arn': 'arn:aws:s3:::backups' }],
  ...['UpdateStack', 'DeleteStack', 'CreateChangeSet'].map(it => [`cloudformation:${it}`, STACK]),
];
const PUSH_AND_PULL = ['BatchCheckLayerAvailability', 'InitiateLayerUpload', 'UploadLayerPart', 'CompleteLayerUpload', 'PutImage', 'BatchGetImage', 'GetDownloadUrlForLayer'];

test('the workflow may make each call of release.sh', () =>
  assertAll('Allowed', WORKFLOW, [
    ['ecr:GetAuthorizationToken'],
    ...PUSH_AND_PULL.map(it => [`ecr:${it}`, arn('ecr', 'repository/shop')]),
    ['cloudformation:DescribeStacks', STACK],
    ['autoscaling:DescribeAutoScalingGroups'],
    ...CONNECT,
    ['ssm:StartSession', `arn:aws:ssm:${REGION}::document/AWS-StartSSHSession`],
    ['sqs:GetQueueUrl', arn('sqs', 'shop-jobs')],
    ...['db-owner', 'db-app'].map(it => ['ssm:GetParameter', parameter(`shop/${it}`)]),
  ]));

test('the workflow cannot change the stack, or read its secrets', () => assertAll('ImplicitlyDenied', WORKFLOW, OWNERS_ONLY));

test('the role trusts one exact subject', () => {
  const claims = { 'token.actions.githubusercontent.com:aud': 'sts.amazonaws.com', 'token.actions.githubusercontent.com:sub': 'Subject' };
  assert.deepEqual(role.AssumeRolePolicyDocument.Statement.map(it => it.Condition), [{ StringEquals: claims }]);
  const allowed = new RegExp(own.Parameters.Subject.AllowedPattern);
  assert.match('repo:a@1/b@2:ref:refs/heads/main', allowed);
  ['repo:a/b:*', 'repo:a/*:ref:refs/heads/main', ':ref:refs/heads/main'].forEach(it => assert.doesNotMatch(it, allowed));
});

test('the worker may use its queue', () => {
  const { RoleName, PolicyDocument } = own.Resources.QueueAccess.Properties;
  assert.ok(find(it => it.RoleName === RoleName));
  return assertAll('Allowed', [PolicyDocument], ['Send', 'Receive', 'Delete'].map(it => [`sqs:${it}Message`, arn('sqs', 'shop-jobs')]));
});

test('people on call may make each call of status, doctor, journal and the console', () =>
  assertAll('Allowed', ON_CALL, [
    ['cloudformation:DescribeStacks', STACK],
    ...readSecret('alert-token'),
    ['sns:GetTopicAttributes', arn('sns', 'apiarist-shop-mail')],
    ['ec2:DescribeInstances'],
    ['ec2:DescribeImages'],
  ]));

test('people on call get no other token, no key, no backup and no node', () => assertAll('ImplicitlyDenied', ON_CALL, [...OWNERS_ONLY, ...CONNECT]));

test('people on call may do nothing else', () =>
  assert.deepEqual(ON_CALL[0].Statement.flatMap(it => it.Action).sort(), [
    'cloudformation:DescribeStacks',
    'ec2:DescribeImages',
    'ec2:DescribeInstances',
    'kms:Decrypt',
    'sns:GetTopicAttributes',
    'ssm:GetParameters',
  ]));

test('the images and the provider outlive their stack', () =>
  assert.deepEqual([own.Resources.Images.DeletionPolicy, own.Resources.Provider.DeletionPolicy], ['Retain', 'Retain']));
