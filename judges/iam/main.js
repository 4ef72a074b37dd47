// main.js [--all] DECODED TEMPLATE...: judges the calls that wire.py has decoded. Exits with 1 after a finding.
// --all says that every test has run, so that an action without a call is a finding too.
import { readFileSync } from 'node:fs';
import process from 'node:process';
import { parseArgs } from 'node:util';
import { Account } from './account.js';
import { records } from './evaluation.js';
import { judge } from './judge.js';

const { values, positionals } = parseArgs({ options: { all: { type: 'boolean' } }, allowPositionals: true });
const [decoded, ...templates] = positionals;
const stacks = templates.map(file => Account.ofTemplate(readFileSync(file, 'utf8')));
const reasons = JSON.parse(readFileSync(new URL('reasons.json', import.meta.url), 'utf8'));

const { findings, notes, evaluated } = await judge(records(decoded), stacks, reasons, values.all === true);
notes.forEach(note => console.log(`note: ${note}`));
findings.forEach(finding => console.log(finding));
console.log(`iam: ${evaluated} different requests, ${findings.length} findings`);
process.exitCode = findings.length ? 1 : 0;
