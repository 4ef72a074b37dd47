// Evaluates the controller's permissions for the disks of nodes. run.sh synthesises a cluster with block volumes.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { test } from 'node:test';
import { evaluate, requests } from '../iam/evaluation.js';
import { ACCOUNT, REGION } from '../iam/permissions.js';

const VALUES = { 'AWS::Partition': 'aws', 'AWS::Region': REGION, 'AWS::AccountId': ACCOUNT };
const resolve = (_, it) => {
  if (it?.Ref) return VALUES[it.Ref] ?? it.Ref;
  return Array.isArray(it?.['Fn::Join']?.[1]) ? it['Fn::Join'][1].join(it['Fn::Join'][0]) : it;
};
const FOLDER = 'target/stacks/apiarist';
const template = JSON.parse(readFileSync(`${FOLDER}/${readdirSync(FOLDER).find(it => it.endsWith('.template.json'))}`, 'utf8'), resolve);
const statements = Object.values(template.Resources)
  .flatMap(it => [it.Properties ?? {}, ...(it.Properties?.Policies ?? [])])
  .flatMap(it => it.PolicyDocument?.Statement ?? [])
  .filter(it => /Disks|Volumes/.test(it.Sid ?? '') && [it.Action].flat().every(action => action.startsWith('ec2:')));
const policies = statements.map(it => ({ Version: '2012-10-17', Statement: [it] }));
const CLUSTER = statements.find(it => it.Sid === 'DeleteKeptDisks').Condition.StringEquals['aws:ResourceTag/apiarist:kept'];

const ROOT = { 'apiarist:cluster': CLUSTER };
const MARK = { 'apiarist:kept': CLUSTER };
const BLOCK = { 'apiarist:volumes': CLUSTER };
const prefixed = (prefix, tags) => Object.fromEntries(Object.entries(tags).map(([key, value]) => [`${prefix}/${key}`, value]));
const naming = tags => ({ ...prefixed('aws:RequestTag', tags), 'aws:TagKeys': Object.keys(tags) });

async function assertAll(result, calls) {
  for (const [action, tags, keys = {}, type = 'volume/vol-1'] of calls) {
    const resource = `arn:aws:ec2:${REGION}:${ACCOUNT}:${type}`;
    const request = { role: 'controller', action: `ec2:${action}`, resource, keys: { ...prefixed('aws:ResourceTag', tags), ...keys }, policies };
    assert.equal(await evaluate(request), result, JSON.stringify([action, tags, keys]));
  }
}

test('the controller marks, keeps and deletes the disks of its nodes', () =>
  assertAll('Allowed', [
    ['CreateTags', ROOT, naming(MARK)],
    ['CreateTags', { ...ROOT, ...MARK }, naming({ 'apiarist:keep': 'attached' })],
    ['DeleteTags', { ...ROOT, ...MARK }, naming(MARK)],
    ['ModifyInstanceAttribute', ROOT, {}, 'instance/i-1'],
    ['ModifyInstanceAttribute', ROOT, { 'ec2:Attribute': 'blockDeviceMapping' }, 'instance/i-1'],
    ['ModifyInstanceAttribute', ROOT, { 'ec2:Attribute': 'BlockDeviceMapping' }, 'instance/i-1'],
    ['DeleteVolume', { ...ROOT, ...MARK }],
    ['CreateTags', {}, { ...naming(BLOCK), 'ec2:CreateAction': 'CreateVolume' }],
  ]));

test('it deletes no other volume', () =>
  assertAll('ImplicitlyDenied', [
    ['DeleteVolume', ROOT],
    ['DeleteVolume', { ...ROOT, 'apiarist:kept': 'another' }],
    ['DeleteVolume', { ...ROOT, ...MARK, 'apiarist:keep': 'true' }],
    ['DeleteVolume', { ...ROOT, ...MARK, ...BLOCK }],
  ]));

test('it marks no other volume, and removes no tag that protects one', () =>
  assertAll('ImplicitlyDenied', [
    ['CreateTags', {}, naming(MARK)],
    ['CreateTags', { ...ROOT, ...BLOCK }, naming(MARK)],
    ['CreateTags', {}, { ...naming({ ...BLOCK, ...MARK }), 'ec2:CreateAction': 'CreateVolume' }],
    ['CreateTags', ROOT, naming({ 'apiarist:kept': 'another' })],
    ['DeleteTags', { ...ROOT, ...MARK }, naming({ 'apiarist:keep': '' })],
    ['DeleteTags', { ...ROOT, ...MARK }],
    ['DeleteTags', { ...ROOT, ...BLOCK }, naming(BLOCK)],
  ]));

test('it changes nothing else about instances', () =>
  assertAll('ImplicitlyDenied', [
    ['ModifyInstanceAttribute', ROOT, { 'ec2:Attribute': 'userData' }, 'instance/i-1'],
    ['ModifyInstanceAttribute', {}, { 'ec2:Attribute': 'blockDeviceMapping' }, 'instance/i-1'],
  ]));

test('the judge gives a root volume the tags of its launch template, and those of later calls', async () => {
  const resource = (type, ref, properties) => ({ kind: 'resource', type: `AWS::${type}`, ref, properties });
  const call = (service, operation, input, output = {}) => ({ kind: 'call', caller: 'user', service, operation, input, output });
  const instance = { InstanceId: 'i-1', RootDeviceName: '/dev/xvda', BlockDeviceMappings: [{ DeviceName: '/dev/xvda', Ebs: { VolumeId: 'vol-1' } }] };

  const { account } = await requests([
    resource('EC2::LaunchTemplate', 'lt-1', { LaunchTemplateData: { TagSpecifications: [{ ResourceType: 'volume', Tags: [{ Key: 'a', Value: '1' }] }] } }),
    resource('AutoScaling::AutoScalingGroup', 'web', { LaunchTemplate: { LaunchTemplateId: 'lt-1' } }),
    call('autoscaling', 'DescribeAutoScalingGroups', {}, { AutoScalingGroupName: 'web', Instances: [{ InstanceId: 'i-1' }] }),
    call('ec2', 'DescribeInstances', {}, { Instances: [instance] }),
    call('ec2', 'CreateTags', { Resources: ['vol-1'], Tags: [{ Key: 'b', Value: '2' }, { Key: 'c', Value: '3' }] }),
    call('ec2', 'DeleteTags', { Resources: ['vol-1'], Tags: [{ Key: 'c' }] }),
  ]);

  assert.deepEqual(account.tags.get('vol-1'), { a: '1', b: '2' });
});
