/** `pvenode acme account`: accounts with certificate authorities such as Let's Encrypt. */
import { charactersFrom } from '#simulator/os/stable-ids.ts';
import { splitList } from '#simulator/settings/values.ts';
import type { CommandDeclaration, OptionDeclaration, Parameters } from '../../pve-cli/declaration.ts';
import { catchPveError, fail, failParameter, PveError } from '../../pve-cli/errors.ts';
import { runAsTask } from '../../pve-cli/worker.ts';
import { syncProgram } from '../../sync-program.ts';
import type { Process, ProgramRun, Resume, Wait } from '../../types.ts';
import { isArchiveReachable } from '../apt/apt-archive.ts';
import { accountPath, archiveAccount, readAccount, writeAccount } from './acme-files.ts';

const API_MODULE = 'PVE::API2::ACMEAccount';
const DIRECTORIES = [
  ["Let's Encrypt V2", 'https://acme-v02.api.letsencrypt.org/directory'],
  ["Let's Encrypt V2 Staging", 'https://acme-staging-v02.api.letsencrypt.org/directory'],
] as const;
const TERMS = 'https://letsencrypt.org/documents/LE-SA-v1.6-August-18-2025.pdf';
const TRIES = 4;
const CALL_MS = 600;
const KEY_MS = 1500;

/** Runs a task and then prints its result: `Task OK` or the error. */
export function* runAcmeTask(
  process: Process,
  type: string,
  run: (worker: Process) => ProgramRun,
): ProgramRun {
  try {
    yield* runAsTask(process, { tool: 'pvenode', type, id: '' }, run);
    process.out('Task OK\n');
    return 0;
  } catch (error) {
    if (!(error instanceof PveError)) throw error;
    process.err(`${error.message}\n`);
    process.out(`Task ${error.message}\n`);
    return 255;
  }
}

/**
 * Simulates a request to the certificate authority.
 * @throws PveError without internet access
 */
export function* callAuthority({ ctx, host }: Process, url: string): Generator<Wait, void, Resume> {
  yield { for: 'time', ms: CALL_MS };
  const [, server = ''] = /^https?:\/\/([^/]+)/.exec(url) ?? [];
  if (isArchiveReachable(ctx.world, host)) return;
  fail(`Error: GET to ${url}\n500 Can't connect to ${server}:443 (Temporary failure in name resolution)`);
}

/**
 * Prompts for a known ACME directory or a custom URL.
 * @throws PveError after too many invalid answers
 */
function* chooseDirectory(process: Process): Generator<Wait, string, Resume> {
  process.out('Directory endpoints:\n');
  for (const [index, [name, url]] of DIRECTORIES.entries()) process.out(`${index}) ${name} (${url})\n`);
  process.out(`${DIRECTORIES.length}) Custom\n`);
  for (let tries = 0; tries < TRIES; tries++) {
    const typed = (yield* process.ask('Enter selection: ')) ?? fail('Aborting.');
    const known = /^\d+$/.test(typed) ? DIRECTORIES[Number(typed)]?.[1] : undefined;
    if (known !== undefined) return known;
    if (typed === String(DIRECTORIES.length)) return (yield* process.ask('Enter URL: ')) ?? fail('Aborting.');
    process.out('Invalid selection.\n');
  }
  return fail('Aborting.');
}

function mailOf(contact: string): readonly string[] {
  return splitList(contact).map((mail) => `mailto:${mail}`);
}

function* register(process: Process, { text, rest }: Parameters): ProgramRun {
  const { name = 'default' } = text;
  const directory = text.directory ?? (yield* chooseDirectory(process));
  process.out(`\nAttempting to fetch Terms of Service from '${directory}'..\n`);
  yield* callAuthority(process, directory);
  process.out(`Terms of Service: ${TERMS}\n`);
  const agreed = yield* process.ask('Do you agree to the above terms? [y|N]: ');
  if (!/^y$/i.test(agreed ?? '')) fail('Cannot continue without agreeing to ToS, aborting.');
  process.out(`\nAttempting to register account with '${directory}'..\n`);
  if (readAccount(process, name)) {
    failParameter('name', `ACME account config file '${name}' already exists.`);
  }
  return yield* runAcmeTask(process, 'acmeregister', function* (worker) {
    worker.out('Generating ACME account key..\n');
    yield { for: 'time', ms: KEY_MS };
    worker.out('Registering ACME account..\n');
    yield* callAuthority(worker, directory);
    const number = charactersFrom(`acme ${name} ${directory}`, 9, '123456789');
    const location = `${directory.replace(/\/directory$/, '')}/acme/acct/${number}`;
    const { startEpochMs, nowMs } = worker.ctx.world.kernel;
    const createdAt = new Date(startEpochMs + nowMs).toISOString().replace(/\.\d+/, '');
    const account = { contact: mailOf(rest.join(',')), createdAt, status: 'valid' };
    writeAccount(worker, name, { directory, location, tos: TERMS, account });
    worker.out(`Registration successful, account URL: '${location}'\n`);
    return 0;
  });
}

/**
 * Returns the ACME account of this name.
 * @throws PveError if it does not exist
 */
function requireAccount(process: Process, name: string) {
  return (
    readAccount(process, name) ?? failParameter('name', `ACME account config file '${name}' does not exist.`)
  );
}

function show(process: Process, name: string): number {
  const { directory, location, tos, account } = requireAccount(process, name);
  const contacts = account.contact.map((contact) => `\t- ${contact}\n`).join('');
  process.out(`Directory URL: ${directory}
Account URL: ${location}
Terms Of Service: ${tos}

Account information:
Contact:
${contacts}Creation date: ${account.createdAt}
Status: ${account.status}
`);
  return 0;
}

function* update(process: Process, name: string, contact: string | undefined): ProgramRun {
  const before = requireAccount(process, name);
  return yield* runAcmeTask(
    process,
    contact === undefined ? 'acmerefresh' : 'acmeupdate',
    function* (worker) {
      yield* callAuthority(worker, before.location);
      const account =
        contact === undefined ? before.account : { ...before.account, contact: mailOf(contact) };
      writeAccount(worker, name, { ...before, account });
      return 0;
    },
  );
}

function* deactivate(process: Process, name: string): ProgramRun {
  const { location } = requireAccount(process, name);
  return yield* runAcmeTask(process, 'acmedeactivate', function* (worker) {
    yield* callAuthority(worker, location);
    const from = accountPath(name);
    worker.out(`Renaming account file from '${from}' to '${archiveAccount(worker, name)}'\n`);
    return 0;
  });
}

const nameArgument = {
  name: 'name',
  type: 'string',
  isOptional: true,
  description: 'Name of the ACME account. If omitted, the account named default is used.',
} as const;
const contactOption: OptionDeclaration = {
  name: 'contact',
  type: 'string',
  description: 'Contact email addresses of the ACME account.',
};

function command(
  verb: string,
  declared: Partial<CommandDeclaration> & Pick<CommandDeclaration, 'description'>,
  run: (process: Process, parameters: Parameters) => ProgramRun,
): CommandDeclaration {
  return {
    implementedBy: API_MODULE,
    arguments: [nameArgument],
    options: [],
    ...declared,
    words: ['acme', 'account', verb],
    run: (process, parameters) => catchPveError(process, () => run(process, parameters)),
  };
}

export const accountCommands: readonly CommandDeclaration[] = [
  command(
    'deactivate',
    { description: 'Deactivate an ACME account at its certificate authority.' },
    (process, { text: { name = 'default' } }) => deactivate(process, name),
  ),
  command(
    'info',
    { hasFormatOptions: true, description: 'Show the details of an ACME account.' },
    (process, { text: { name = 'default' } }) => syncProgram(() => show(process, name)),
  ),
  command(
    'update',
    { options: [contactOption], description: 'Change the contact email addresses of an ACME account.' },
    (process, { text: { name = 'default', contact } }) => update(process, name, contact),
  ),
  command(
    'register',
    {
      implementedBy: 'PVE::CLI::pvenode',
      arguments: [nameArgument, { ...contactOption, isRest: true, isList: true }],
      options: [
        {
          name: 'directory',
          type: 'string',
          pattern: /^https?:\/\//,
          description: "URL of the certificate authority's ACME directory.",
        },
      ],
      description: "Register an ACME account with a certificate authority such as Let's Encrypt.",
    },
    register,
  ),
];
