// Finds calls that IAM would deny, and allowed actions that no test uses.
import { list } from './account.js';
import { evaluate, requests } from './evaluation.js';

/**
 * @import {Account, Entry} from './account.js'
 *
 * @typedef {object} Reason
 * @property {string[]} roles
 * @property {string[]} actions
 * @property {string} reason
 * @property {string} [result] for a denial: `ExplicitlyDenied` or `ImplicitlyDenied`. The other one is still a finding
 * @property {string} [resource] for a denial: the end of the only ARN that may be denied
 *
 * @typedef {object} Reasons
 * @property {Reason[]} neverCalled no function or node calls these actions in the local cloud
 * @property {Reason[]} untested no test needs these actions, but one run or another may use them
 * @property {Reason[]} denied tests call these actions to see that they are denied
 */

/** @type {(reasons: Reason[]) => Set<string>} */
const pairs = reasons => new Set(reasons.flatMap(it => it.roles.flatMap(role => it.actions.map(action => `${role} ${action}`))));

/** @type {(pairs: Set<string>, ...others: Set<string>[]) => string[]} */
const without = (pairs, ...others) => [...pairs].filter(pair => !others.some(other => other.has(pair)));

/**
 * The tests of the double itself deploy stacks that are not Apiarist's.
 *
 * @param {Entry} entry
 */
const isSampleFunction = entry => entry.kind === 'resource' && entry.properties.Handler?.startsWith('dev.apiarist.local.');

/** @type {(account: Account) => string[]} */
const allowedIn = account =>
  [...account.roles.values()].flatMap(({ kind, policies }) =>
    policies
      .flatMap(policy => list(policy.Statement))
      .filter(statement => statement.Effect === 'Allow')
      .flatMap(statement => list(statement.Action).map(action => `${kind} ${action}`)),
  );

/**
 * @param {Iterable<Entry[]>} records of the tests
 * @param {Account[]} stacks further stacks, with features that no test may have deployed
 * @param {Reasons} reasons
 * @param {boolean} complete whether every test has run. Otherwise a missing call proves nothing
 */
export async function judge(records, stacks, reasons, complete = true) {
  const [neverCalled, untested, expectedDenials] = [reasons.neverCalled, reasons.untested, reasons.denied].map(pairs);
  const allowed = new Set(stacks.flatMap(allowedIn));
  /** @type {Set<string>[]} */
  const [findings, used, denied] = [new Set(), new Set(), new Set()];
  let evaluated = 0;
  for (const record of records) {
    if (record.some(isSampleFunction)) continue;
    const found = await requests(record);
    if (found.requests.length) allowedIn(found.account).forEach(pair => allowed.add(pair));
    found.unknown.forEach(problem => findings.add(`${problem}: extend iam/permissions.js`));
    for (const request of found.requests) {
      const pair = `${request.kind} ${request.action}`;
      const result = await evaluate(request);
      evaluated++;
      (result === 'Allowed' ? used : denied).add(pair);
      const excuses = reasons.denied.filter(it => it.result === result && request.resource.endsWith(it.resource ?? ''));
      const expected = result === 'Allowed' || pairs(excuses).has(pair);
      if (!expected) findings.add(`${pair} on ${request.resource}: ${result}`);
    }
  }
  if (!evaluated) return { findings: [...findings, 'no role has made a call: run the tests first'], notes: [], evaluated };

  const unused = complete ? without(allowed, used, new Set(without(denied, expectedDenials)), neverCalled, untested) : [];
  for (const pair of unused) {
    findings.add(`${pair} is allowed, but no test uses it: test it, remove it, or give a reason in iam/reasons.json`);
  }
  const stale = [
    ...(complete ? without(new Set([...neverCalled, ...untested]), allowed) : []).map(pair => `${pair} is not allowed`),
    ...[...neverCalled].filter(pair => used.has(pair)).map(pair => `${pair} is called`),
    ...(complete ? without(expectedDenials, denied) : []).map(pair => `${pair} was not denied`),
  ];
  stale.forEach(fact => findings.add(`${fact}: remove its reason from iam/reasons.json`));
  const notes = [...untested].filter(pair => used.has(pair)).map(pair => `${pair} was used: if a test now needs it, remove its reason`);
  return { findings: [...findings].sort(), notes, evaluated };
}
