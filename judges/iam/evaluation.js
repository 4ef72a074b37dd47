// Turns records into requests to IAM, and lets iam-simulate evaluate them.
// iam-simulate is under the AGPL. It runs only in this test program, which is never shipped.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { runSimulation, runUnsafeSimulation } from '@cloud-copilot/iam-simulate';
import { Account } from './account.js';
import { ACCOUNT, checks, REGION, UnknownCall } from './permissions.js';

/**
 * @import {Entry} from './account.js'
 * @import {Check} from './permissions.js'
 * @typedef {Check & {role: string, kind: string, policies: any[], resourcePolicy?: any}} Request
 */

/**
 * Reads the files that wire.py writes, one at a time.
 *
 * @param {string} folder
 * @returns {Generator<Entry[]>}
 */
export function* records(folder) {
  for (const file of readdirSync(folder)) {
    yield readFileSync(join(folder, file), 'utf8').split('\n').filter(Boolean).map(line => JSON.parse(line));
  }
}

/**
 * Returns the different requests that the stack's roles made in one local cloud, and the calls that cannot be judged.
 *
 * @param {Entry[]} record
 */
export async function requests(record) {
  const account = new Account(record.filter(it => it.kind === 'resource'));
  // Until a call shows a resource, the first later call that shows it counts.
  record.filter(it => it.kind === 'call').reverse().forEach(call => account.learn(call));
  /** @type {Map<string, Request>} */
  const different = new Map();
  /** @type {Set<string>} */
  const unknown = new Set();
  // The roles of containers have the user's own policies.
  const assumed = record.flatMap(it => (it.kind === 'call' && it.operation === 'AssumeRole' ? [it.input.RoleArn.split('/').pop()] : []));
  for (const entry of record.filter(it => it.kind !== 'resource')) {
    // The administrator, whom tests and the CLI use, has no role.
    const name = entry.caller.match(/:assumed-role\/([^/]+)\//)?.[1];
    try {
      for (const check of name && !assumed.includes(name) ? await checks(entry, account) : []) {
        different.set(JSON.stringify([name, check]), request(account, `${name}`, check));
      }
    } catch (error) {
      if (!(error instanceof UnknownCall)) throw error;
      unknown.add(error.message);
    }
    if (entry.kind === 'call') account.learn(entry);
  }
  return { account, requests: [...different.values()], unknown };
}

/**
 * @param {Account} account
 * @param {string} name
 * @param {Check} check
 * @returns {Request}
 */
function request(account, name, check) {
  const role = account.roles.get(name);
  if (!role) throw new UnknownCall(`the stack has no role ${name}`);
  const keys = {
    ...check.keys,
    'aws:SecureTransport': 'true',
    'aws:PrincipalArn': `arn:aws:iam::${ACCOUNT}:role/${name}`,
    ...(role.functionName && { 'lambda:SourceFunctionArn': `arn:aws:lambda:${REGION}:${ACCOUNT}:function:${role.functionName}` }),
  };
  return { ...check, keys, role: name, kind: role.kind, policies: role.policies, resourcePolicy: account.resourcePolicy(check.resource) };
}

/**
 * iam-simulate drops an encryption context. Tags, which it compares in the same way, stand in for it in policies and requests.
 *
 * @type {(request: Request) => Request}
 */
const withKnownKeys = request => JSON.parse(JSON.stringify(request).replaceAll('kms:EncryptionContext:', 'aws:PrincipalTag/'));

/**
 * Returns `Allowed`, `ExplicitlyDenied`, `ImplicitlyDenied`, or why the request or a policy is invalid.
 *
 * @param {Request} asked
 * @returns {Promise<string>}
 */
export async function evaluate(asked) {
  const { role, action, resource, keys, policies, resourcePolicy } = withKnownKeys(asked);
  const simulation = {
    request: { principal: `arn:aws:iam::${ACCOUNT}:role/${role}`, action, resource: { resource, accountId: ACCOUNT }, contextVariables: keys },
    identityPolicies: policies.map((policy, index) => ({ name: `policy ${index}`, policy })),
    resourcePolicy,
    serviceControlPolicies: [],
    resourceControlPolicies: [],
  };
  // For this action the reference has only the resources of classic load balancers, so it must not be consulted.
  if (action === 'elasticloadbalancing:AddTags') return runUnsafeSimulation(simulation, {});
  // It also lacks this key, and AWS's own documents, which have no account.
  if ('ec2:osuser' in keys || resource.includes('::document/')) return runUnsafeSimulation(simulation, {});
  const result = await runSimulation(simulation, {});
  return result.resultType === 'error' ? JSON.stringify(result.errors) : result.overallResult;
}
