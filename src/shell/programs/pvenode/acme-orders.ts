/**
 * `pvenode acme cert`: orders ACME certificates. The authority must reach the node by name from the internet, which
 * is impossible for a simulated node, so every order fails at validation.
 */
import { charactersFrom } from '#simulator/os/stable-ids.ts';
import { readNodeConfig } from '#simulator/pmxcfs/node-config.ts';
import { readProperties } from '#simulator/settings/property-string.ts';
import { splitList } from '#simulator/settings/values.ts';
import type { CommandDeclaration } from '../../pve-cli/declaration.ts';
import { catchPveError, fail } from '../../pve-cli/errors.ts';
import type { Process, ProgramRun } from '../../types.ts';
import { callAuthority, runAcmeTask } from './acme-accounts.ts';
import { readAccount } from './acme-files.ts';

const SLEEP_MS = 5000;

/** The ACME account and domains from the node's configuration. */
function orderOf({ ctx, host }: Process): { readonly account: string; readonly domains: readonly string[] } {
  const config = readNodeConfig(ctx.world, host);
  const { account = 'default', domains = '' } = readProperties(config.acme);
  const others = Object.entries(config).flatMap(([key, value]) =>
    /^acmedomain\d$/.test(key) ? (readProperties(value, { defaultKey: 'domain' }).domain ?? []) : [],
  );
  const names = [...splitList(domains), ...others];
  return { account, domains: names.map((name) => name.toLowerCase()).sort() };
}

function* order(process: Process): ProgramRun {
  const { account: name, domains } = orderOf(process);
  const [domain = fail('400 ACME domain list in node configuration is missing!')] = domains;
  return yield* runAcmeTask(process, 'acmenewcert', function* (worker) {
    const account = readAccount(worker, name) ?? fail(`ACME account config file '${name}' does not exist.`);
    worker.out('Loading ACME account details\nPlacing ACME order\n');
    yield* callAuthority(worker, account.location);
    const baseUrl = account.location.replace(/\/acct\/.*/, '');
    const number = charactersFrom(`order ${domain}`, 12, '123456789');
    const check = `${baseUrl}/authz/${account.location.replace(/.*\//, '')}/${number}`;
    worker.out(`Order URL: ${baseUrl}/order/${number}

Getting authorization details from '${check}'
The validation for ${domain} is pending!
Setting up webserver
Triggering validation
Sleeping for 5 seconds
`);
    yield { for: 'time', ms: SLEEP_MS };
    return fail(`validating challenge '${check}' failed - status: invalid`);
  });
}

const NO_CERTIFICATE = '400 No current (custom) certificate found, please order a new certificate!';

const FORCE_HELP = {
  order: 'Replace an existing custom certificate.',
  renew: 'Renew the certificate even if it is valid for more than 30 days.',
};

function command(
  verb: 'order' | 'renew' | 'revoke',
  description: string,
  run: (process: Process) => ProgramRun,
): CommandDeclaration {
  return {
    words: ['acme', 'cert', verb],
    implementedBy: 'PVE::API2::ACME',
    arguments: [],
    options: verb === 'revoke' ? [] : [{ name: 'force', type: 'boolean', description: FORCE_HELP[verb] }],
    description,
    run: (process) => catchPveError(process, () => run(process)),
  };
}

export const orderCommands: readonly CommandDeclaration[] = [
  command(
    'order',
    "Order a TLS certificate for this node from an ACME authority such as Let's Encrypt.",
    order,
  ),
  command('renew', 'Renew the TLS certificate that this node ordered through ACME.', () =>
    fail(NO_CERTIFICATE),
  ),
  command('revoke', 'Revoke the TLS certificate that this node ordered through ACME.', () =>
    fail(NO_CERTIFICATE),
  ),
];
