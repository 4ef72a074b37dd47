// Evaluates the policies for GitHub's workflows and the people on call. run.sh synthesises the cluster of examples/shop.
import assert from 'node:assert/strict';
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

const cluster = JSON.parse(readFileSync('target/stacks/shop/Apiarist-shop.template.json', 'utf8'), resolve);
const find = matches => Object.values(cluster.Resources).map(it => it.Properties ?? {}).find(matches);
const managed = name => find(it => it.ManagedPolicyName === name.split('/').pop()).PolicyDocument;

/** Returns the policies of the role that `apiarist github` creates. It fills in the names as ReleasePolicy.java does. */
function workflow(stack, parameters = [], secrets = []) {
  const names = { partition: 'aws', region: REGION, account: ACCOUNT, imageRepository: 'shop', clusterStack: 'Apiarist-shop', stack };
  const lists = { '{parameters}': parameters, '{secrets}': secrets };
  const expand = resource => lists[resource] ?? resource.replace(/\{(\w+)}/g, (_, name) => names[name]);
  const policy = JSON.parse(readFileSync('../cli/src/main/resources/dev/apiarist/cli/release/github/release-policy.json', 'utf8'));
  const Statement = policy.Statement.map(it => ({ ...it, Resource: it.Resource.flatMap(expand) })).filter(it => it.Resource.length > 0);
  return [managed('apiarist-shop-deploy'), { ...policy, Statement }];
}

const secret = name => arn('secretsmanager', `secret:${name}`);
const WORKFLOW = workflow('shop', [parameter('mail/key')], [secret('stripe-??????')]);
const ON_CALL = [managed('apiarist-shop-on-call')];

async function assertAll(result, policies, calls) {
  for (const [action, resource = '*', keys = {}] of calls) {
    const resourcePolicy = resource === KEY ? find(it => it.Description?.startsWith('Encrypts the secrets')).KeyPolicy : undefined;
    assert.equal(await evaluate({ role: 'person', action, resource, keys, policies, resourcePolicy }), result, `${action} ${resource}`);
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
const pushAndPull = repository => PUSH_AND_PULL.map(it => [`ecr:${it}`, arn('ecr', `repository/${repository}`)]);
// It also calls sts:GetCallerIdentity, which needs no permission.
const RELEASE = [
  ['ecr:GetAuthorizationToken'],
  ...pushAndPull('shop'),
  ['cloudformation:DescribeStacks', STACK],
  ['autoscaling:DescribeAutoScalingGroups'],
  ['ec2:DescribeVolumes'],
  ...CONNECT,
  ['ssm:StartSession', `arn:aws:ssm:${REGION}::document/AWS-StartSSHSession`],
  ...['GetQueueUrl', 'GetQueueAttributes'].map(it => [`sqs:${it}`, arn('sqs', 'shop-jobs')]),
  ...['db-owner', 'db-app'].map(it => ['ssm:GetParameter', parameter(`shop/${it}`)]),
];

test('the workflow may make each call of a release', () => assertAll('Allowed', workflow('shop'), RELEASE));

test('the workflow may use further images, queues and secrets', () =>
  assertAll('Allowed', WORKFLOW, [
    ...pushAndPull('shop/assets'),
    ['sqs:GetQueueUrl', arn('sqs', 'mails')],
    ['ssm:GetParameter', parameter('mail/key')],
    ['secretsmanager:GetSecretValue', secret('stripe-a1B2c3')],
  ]));

test('the workflow cannot create, change or delete resources', () =>
  assertAll('ImplicitlyDenied', WORKFLOW, [
    ...['CreateRepository', 'DeleteRepository', 'BatchDeleteImage', 'PutLifecyclePolicy', 'SetRepositoryPolicy'].map(it => [`ecr:${it}`, arn('ecr', 'repository/shop')]),
    ['ecr:CreateRepository', arn('ecr', 'repository/shop/assets')],
    ...['CreateQueue', 'DeleteQueue', 'PurgeQueue', 'SetQueueAttributes'].map(it => [`sqs:${it}`, arn('sqs', 'shop-jobs')]),
    ...['PutParameter', 'DeleteParameter', 'DeleteParameters'].map(it => [`ssm:${it}`, parameter('shop/db-app')]),
    ...['PutSecretValue', 'DeleteSecret'].map(it => [`secretsmanager:${it}`, secret('stripe-a1B2c3')]),
    ['iam:PutRolePolicy', `arn:aws:iam::${ACCOUNT}:role/github.shop.shop`],
  ]));

test('the workflow gets no secret or image of another stack', () =>
  assertAll('ImplicitlyDenied', WORKFLOW, [
    ...['shop-staging/db-app', 'blog/db-app', 'mail/key-2'].map(it => ['ssm:GetParameter', parameter(it)]),
    ['secretsmanager:GetSecretValue', secret('stripe-live-a1B2c3')],
    ...pushAndPull('shop-2'),
  ]));

test("the workflow cannot change the cluster's stack, or read its secrets, whatever its stack and its sources are called", async () => {
  const isRead = ([action]) => action.startsWith('ssm:');
  for (const policies of [WORKFLOW, workflow('apiarist'), workflow('shop', [parameter('apiarist/shop/webhook-token'), parameter('*')])]) {
    await assertAll('ExplicitlyDenied', policies, OWNERS_ONLY.filter(isRead));
    await assertAll('ImplicitlyDenied', policies, OWNERS_ONLY.filter(it => !isRead(it)));
  }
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
