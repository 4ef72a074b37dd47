// What the record of one local cloud says about its account: roles, resource policies and tags.

/**
 * @typedef {{kind: 'resource', type: string, ref: string, properties: any}} Resource
 * @typedef {{kind: 'permission', caller: string, action: string, resource: string, keys?: Record<string, string[]>}} Permission
 * @typedef {{kind: 'call', caller: string, service: string, operation: string, input?: any, output?: any}} Call
 * @typedef {Resource | Permission | Call} Entry
 * @typedef {Record<string, string>} Tags
 *
 * @typedef {object} Role
 * @property {string} kind the same in all stacks: `controller`, `instance`, or a service such as `dlm`
 * @property {any[]} policies
 * @property {string} [functionName]
 */

/** @type {(oneOrMany: any) => any[]} */
export const list = oneOrMany => [oneOrMany ?? []].flat();

/** @type {(tree: any) => any[]} */
const objects = tree => (tree && typeof tree === 'object' ? [tree, ...Object.values(tree).flatMap(objects)] : []);

/** @type {(tags: any) => Tags} */
const byKey = tags => Object.fromEntries(list(tags).map(tag => [tag.Key, tag.Value ?? '']));

/** @type {(input: any) => Tags} */
export const requestedTags = input => byKey([input, ...list(input.TagSpecifications)].flatMap(it => list(it.Tags)));

export class Account {
  /** @type {Map<string, Role>} by name */
  roles = new Map();
  /** @type {Map<string, Tags>} by a resource's name, ID or ARN */
  tags = new Map();
  /** @type {Map<string, string>} the Auto Scaling group of each instance */
  groups = new Map();

  /** @param {Resource[]} resources */
  constructor(resources) {
    this.resources = resources;
    for (const { ref, properties } of resources) {
      if (Array.isArray(properties.Tags)) this.tags.set(ref, byKey(properties.Tags));
    }
    for (const role of this.#ofType('IAM::Role')) this.roles.set(role.ref, this.#role(role));
  }

  /**
   * Reads a template's roles. Logical IDs take the place of names.
   *
   * @param {string} template
   */
  static ofTemplate(template) {
    const { Resources } = JSON.parse(template, (_, value) => value?.Ref ?? value?.['Fn::GetAtt']?.[0] ?? value);
    return new Account(
      Object.entries(Resources).map(([ref, it]) => ({ kind: 'resource', type: it.Type, ref, properties: it.Properties ?? {} })),
    );
  }

  /**
   * Notes what a call shows about resources that the stack did not create.
   *
   * @param {Call} call
   */
  learn({ service, operation, input, output }) {
    if (!output || !['autoscaling', 'ec2', 'elasticloadbalancing'].includes(service)) return;
    for (const it of objects(output)) {
      const group = it.AutoScalingGroupName ?? input.AutoScalingGroupName;
      if (group) list(it.Instances).forEach(instance => this.#addInstance(instance.InstanceId, group));
      const id = operation.includes('Snapshot') ? it.SnapshotId : it.VolumeId;
      if (id && it.Tags) this.tags.set(id, byKey(it.Tags));
      if (it.RootDeviceName) this.#addRootVolume(it);
    }
    if (operation === 'CreateTags' || operation === 'DeleteTags') this.#changeTags(operation, input);
    const created = output.VolumeId ?? output.Listeners?.[0]?.ListenerArn ?? output.TargetGroups?.[0]?.TargetGroupArn;
    if (created && operation.startsWith('Create')) this.tags.set(created, requestedTags(input));
  }

  /**
   * Returns the name of a table's partition key.
   *
   * @param {string} table
   * @returns {string | undefined}
   */
  partitionKey(table) {
    const schema = this.resources.find(it => it.type.startsWith('AWS::DynamoDB::') && it.ref === table)?.properties.KeySchema;
    return list(schema).find(key => key.KeyType === 'HASH')?.AttributeName;
  }

  /**
   * Returns the trust policy of a role, or the policy of a key, a bucket or a queue, if the stack gives it one.
   *
   * @param {string} arn
   */
  resourcePolicy(arn) {
    const [, , service, , , name] = arn.split(':');
    switch (service) {
      case 'iam':
        // Of the user's own role, only the nodes' side can be judged.
        return (
          this.#ofType('IAM::Role').find(it => name === `role/${it.ref}`)?.properties.AssumeRolePolicyDocument ?? {
            Version: '2012-10-17',
            Statement: [{ Effect: 'Allow', Principal: { AWS: `arn:aws:iam::${arn.split(':')[4]}:root` }, Action: 'sts:AssumeRole' }],
          }
        );
      case 'kms':
        return this.#ofType('KMS::Key').find(it => name === `key/${it.ref}`)?.properties.KeyPolicy;
      case 's3':
        return this.#ofType('S3::BucketPolicy').find(it => it.properties.Bucket === name.split('/')[0])?.properties.PolicyDocument;
      case 'sqs':
        return this.#ofType('SQS::QueuePolicy').find(it => list(it.properties.Queues).some(url => url.endsWith(`/${name}`)))
          ?.properties.PolicyDocument;
    }
  }

  /**
   * @param {string} id
   * @param {string} group
   */
  #addInstance(id, group) {
    const tags = this.#ofType('AutoScaling::AutoScalingGroup').find(it => it.ref === group)?.properties.Tags;
    this.groups.set(id, group);
    this.tags.set(id, byKey(list(tags).filter(tag => tag.PropagateAtLaunch)));
  }

  /**
   * A root volume gets the tags of its launch template.
   *
   * @param {any} instance
   */
  #addRootVolume(instance) {
    const id = list(instance.BlockDeviceMappings).find(it => it.DeviceName === instance.RootDeviceName)?.Ebs.VolumeId;
    const group = this.groups.get(instance.InstanceId) ?? byKey(instance.Tags)['aws:autoscaling:groupName'];
    const used = objects(this.#ofType('AutoScaling::AutoScalingGroup').find(it => it.ref === group)?.properties).map(it => it.LaunchTemplateId);
    const data = this.#ofType('EC2::LaunchTemplate').find(it => used.includes(it.ref))?.properties.LaunchTemplateData;
    const tags = list(data?.TagSpecifications).find(it => it.ResourceType === 'volume')?.Tags;
    if (id && tags) this.tags.set(id, { ...byKey(tags), ...this.tags.get(id) });
  }

  /**
   * @param {string} operation
   * @param {any} input
   */
  #changeTags(operation, input) {
    const changed = requestedTags(input);
    for (const id of list(input.Resources)) {
      const others = Object.entries(this.tags.get(id) ?? {}).filter(([key]) => !(key in changed));
      this.tags.set(id, { ...Object.fromEntries(others), ...(operation === 'CreateTags' && changed) });
    }
  }

  /**
   * @param {Resource} role
   * @returns {Role}
   */
  #role({ ref, properties }) {
    const attached = [...this.#ofType('IAM::Policy'), ...this.#ofType('IAM::ManagedPolicy')]
      .map(it => it.properties)
      .filter(it => list(it.Roles).includes(ref));
    const policies = [...list(properties.Policies), ...attached].map(it => it.PolicyDocument);
    const functionName = this.#ofType('Lambda::Function').find(it => it.properties.Role.split('/').pop() === ref)?.properties.FunctionName;
    const service = `${list(properties.AssumeRolePolicyDocument?.Statement)[0]?.Principal.Service}`.split('.')[0];
    return { kind: functionName?.split('-').pop() ?? (service === 'ec2' ? 'instance' : service), policies, functionName };
  }

  /** @param {string} type */
  #ofType(type) {
    return this.resources.filter(it => it.type === `AWS::${type}`);
  }
}
