/** `pveum realm`: manages authentication realms. */

import { resolveName } from '#simulator/os/network/names.ts';
import { commitFile } from '#simulator/pmxcfs/replicate.ts';
import { formatSections, type Section } from '#simulator/pmxcfs/section-config.ts';
import { readProperties, type Schema } from '#simulator/settings/property-string.ts';
import { each, INTEGER, integer, OFF, oneOf, propertyString, TEXT } from '#simulator/settings/schemas.ts';
import { splitList } from '#simulator/settings/values.ts';
import { removeBindPassword, setBindPassword } from '../../access/passwords.ts';
import { isBuiltIn, REALMS_CFG, realmsOf } from '../../access/realms.ts';
import { waitForDelivery } from '../../cluster-wait.ts';
import { underClusterLock } from '../../pve-cli/cluster-lock.ts';
import {
  type CommandDeclaration,
  enumValidator,
  type OptionDeclaration,
  type Parameters,
  stringOption,
} from '../../pve-cli/declaration.ts';
import { catchPveError, fail, failParameter } from '../../pve-cli/errors.ts';
import { runAsTask } from '../../pve-cli/worker.ts';
import type { Process, ProgramRun, Resume, Wait } from '../../types.ts';
import { connectTo } from '../network/connecting.ts';

type Text = Parameters['text'];

const API_MODULE = 'PVE::API2::Domains';
const LOCK = 'file-domains_cfg';
const TYPES = ['ad', 'ldap', 'openid', 'pam', 'pve'];

/** Required properties by realm type. */
const REQUIRED: Readonly<Record<string, readonly string[]>> = {
  ad: ['domain', 'server1'],
  ldap: ['base_dn', 'server1', 'user_attr'],
  openid: ['client-id', 'issuer-url'],
};
const DIRECTORY_PROPERTIES =
  `bind_dn capath cert certkey filter group_classes group_dn group_filter group_name_attr mode port secure server1 server2
  sslversion sync-defaults-options sync_attributes user_classes verify`.split(/\s+/);
const COMMON_PROPERTIES = ['comment', 'default', 'tfa'];
/** Properties that each realm type accepts in addition to the common ones. */
const OPTIONAL: Readonly<Record<string, readonly string[]>> = {
  ad: [...DIRECTORY_PROPERTIES, 'case-sensitive', 'domain'],
  ldap: [...DIRECTORY_PROPERTIES, 'base_dn', 'user_attr'],
  openid:
    'acr-values autocreate client-id client-key groups-autocreate groups-claim groups-overwrite issuer-url prompt query-userinfo scopes username-claim'.split(
      ' ',
    ),
};

/**
 * Validates a realm's properties and returns them unchanged.
 * @throws PveError if a property is unknown for this realm type or a required one is missing
 */
function requireValidProperties(type: string, properties: Text): Text {
  const known = [...(OPTIONAL[type] ?? []), ...COMMON_PROPERTIES];
  const unexpected = Object.keys(properties).find((key) => !known.includes(key));
  if (unexpected !== undefined) fail(`unexpected property '${unexpected}'`);
  const missing = REQUIRED[type]?.find((key) => properties[key] === undefined);
  if (missing !== undefined) fail(`missing value for required option '${missing}'`);
  return properties;
}

/** Adds or replaces a realm. Only one realm can be the default for logins. */
function withRealm(realms: readonly Section[], realm: Section): readonly Section[] {
  const isDefault = realm.properties.default === '1';
  const others = realms
    .filter(({ id }) => id !== realm.id)
    .map((other) => {
      const { default: _, ...properties } = other.properties;
      return isDefault ? { ...other, properties } : other;
    });
  return [...others, realm];
}

function* change(
  process: Process,
  what: string,
  act: (realms: readonly Section[]) => readonly Section[],
): ProgramRun {
  const { ctx, host } = process;
  yield* waitForDelivery(ctx, host);
  return underClusterLock(process, LOCK, what, () => {
    const text = formatSections(act(realmsOf(ctx.world, host)));
    commitFile(ctx, host, REALMS_CFG, text, text);
  });
}

const isDirectory = (type: string): boolean => type === 'ldap' || type === 'ad';

/** Connects to a realm's directory server and returns the error. No simulated host is such a server. */
function* connectionError(process: Process, server = ''): Generator<Wait, string, Resume> {
  const address = resolveName(process.ctx.world, process.host, server);
  if (address === undefined) return 'IO::Socket::INET: Bad hostname';
  const reasons = { refused: 'Connection refused', unreachable: 'No route to host', silent: 'timeout' };
  return `IO::Socket::INET: connect: ${reasons[yield* connectTo(process, address)]}`;
}

/** Validates a realm, tries its server if asked to, and stores it with its bind password. */
function* save(
  process: Process,
  what: string,
  given: Text,
  build: (realms: readonly Section[]) => Section,
): ProgramRun {
  const { password, 'check-connection': check } = given;
  const validated = (realms: readonly Section[]): Section => {
    const realm = build(realms);
    if (check !== undefined && !isDirectory(realm.type))
      fail("'check-connection' parameter can only be set for realms of type 'ldap' or 'ad'");
    return { ...realm, properties: requireValidProperties(realm.type, realm.properties) };
  };
  if (check === '1') {
    let server: string | undefined;
    underClusterLock(process, LOCK, what, () => {
      server = validated(realmsOf(process.ctx.world, process.host)).properties.server1;
    });
    fail(`${what}: ${yield* connectionError(process, server)}`);
  }
  return yield* change(process, what, (realms) => {
    const realm = validated(realms);
    if (password !== undefined && isDirectory(realm.type))
      setBindPassword(process.ctx, process.host, realm.id, password);
    else if (splitList(given.delete ?? '').includes('password'))
      removeBindPassword(process.ctx, process.host, realm.id);
    return withRealm(realms, realm);
  });
}

/** The options that go into `domains.cfg`. */
const propertiesOf = ({ password: _, 'check-connection': __, delete: ___, ...properties }: Text): Text =>
  properties;

function add(process: Process, { realm: id = '', type = '', ...given }: Text): ProgramRun {
  return save(process, 'add auth server failed', given, (realms) => {
    if (realms.some((other) => other.id === id)) fail(`domain '${id}' already exists`);
    if (isBuiltIn(type)) fail(`unable to create builtin type '${type}'`);
    return { type, id, properties: propertiesOf(given) };
  });
}

function modify(process: Process, { realm: id = '', ...given }: Text): ProgramRun {
  return save(process, 'update auth server failed', given, (realms) => {
    const before = realms.find((other) => other.id === id) ?? fail(`domain '${id}' does not exist`);
    const { delete: gone = '', ...others } = given;
    if (gone === '' && Object.keys(others).length === 0) fail('no options specified');
    const kept = Object.entries(before.properties).filter(([key]) => !splitList(gone).includes(key));
    return { ...before, properties: { ...Object.fromEntries(kept), ...propertiesOf(given) } };
  });
}

function remove(process: Process, { realm: id = '' }: Text): ProgramRun {
  return change(process, 'delete auth server failed', (realms) => {
    if (!realms.some((other) => other.id === id)) fail(`authentication domain '${id}' does not exist`);
    removeBindPassword(process.ctx, process.host, id);
    return realms.filter((other) => other.id !== id);
  });
}

/** Runs `pveum realm sync`. No simulated host is a directory server, so it always fails to connect. */
function sync(process: Process, { realm: id = '', scope, 'dry-run': dryRun }: Text): ProgramRun {
  const realm = realmsOf(process.ctx.world, process.host).find((other) => other.id === id);
  const { type, properties } = realm ?? failParameter('realm', 'Realm does not exist.');
  if (!isDirectory(type)) fail(`Cannot sync realm type '${type}'! Only LDAP/AD realms can be synced.`);
  if ((scope ?? readProperties(properties['sync-defaults-options']).scope) === undefined)
    failParameter('scope', 'Not passed as parameter and not defined in realm default sync options.');
  const isTest = dryRun === '1';
  const task = { tool: 'pveum', type: isTest ? 'auth-realm-sync-test' : 'auth-realm-sync', id };
  return runAsTask(process, task, function* (worker) {
    worker.out(`${isTest ? '(dry test run) ' : ''}starting sync for realm ${id}\n`);
    return fail(yield* connectionError(worker, properties.server1));
  });
}

const realmArgument = {
  name: 'realm',
  type: 'string',
  refuse: (value: string) =>
    /^[A-Za-z][A-Za-z0-9._-]+$/.test(value)
      ? undefined
      : `invalid format - value '${value}' does not look like a valid realm`,
  description: 'Name of the authentication realm, such as corp.',
} as const;

const PROPERTY_HELP: Readonly<Record<string, string>> = {
  'acr-values': 'Authentication levels (ACR values) to request from the OpenID provider.',
  autocreate: 'Create a user automatically at their first OpenID login.',
  base_dn: 'Distinguished name (DN) where the search for users starts, such as dc=example,dc=com.',
  bind_dn: 'Distinguished name (DN) of the account that Proxmox VE uses to query the directory.',
  capath: 'Path of the CA certificates used to verify the directory server.',
  'case-sensitive': 'Distinguish upper and lower case in user names.',
  cert: 'Path of the client certificate to present to the directory server.',
  certkey: 'Path of the private key for the client certificate.',
  'client-id': 'Client ID that the OpenID provider issued for Proxmox VE.',
  'client-key': 'Client secret that the OpenID provider issued for Proxmox VE.',
  comment: 'Free-text comment, shown in the login dialogue.',
  default: 'Preselect this realm in the login dialogue.',
  domain: 'Name of the Active Directory domain, such as example.com.',
  filter: 'LDAP filter that selects the users to import.',
  group_classes: 'LDAP object classes that identify groups.',
  group_dn: 'Distinguished name (DN) where the search for groups starts. The default is the base DN.',
  group_filter: 'LDAP filter that selects the groups to import.',
  group_name_attr: "LDAP attribute that holds a group's name.",
  'groups-autocreate': 'Create groups that the OpenID provider reports if they do not exist yet.',
  'groups-claim': "OpenID claim that lists a user's groups.",
  'groups-overwrite': "Replace a user's groups with those from the OpenID provider at every login.",
  'issuer-url': 'URL of the OpenID provider.',
  mode: 'Protocol for connecting to the directory server: ldap, ldaps or ldap+starttls.',
  port: 'TCP port of the directory server.',
  prompt:
    'Make the OpenID provider prompt the user again, for example to log in (login) or to give consent (consent).',
  'query-userinfo': "Also fetch claims from the OpenID provider's userinfo endpoint.",
  scopes: 'User details to request from the OpenID provider, such as email and profile.',
  secure: 'Connect to the directory server with LDAPS. This is deprecated; use --mode instead.',
  server1: 'Host name or IP address of the directory server.',
  server2: 'Host name or IP address of a fallback directory server.',
  sslversion: 'TLS version for LDAPS connections, such as tlsv1_3.',
  'sync-defaults-options': 'Default options for pveum realm sync, such as scope=both.',
  sync_attributes: 'LDAP attributes to import into user fields, such as email=mail.',
  tfa: 'Two-factor authentication that all users of the realm must use, such as type=oath.',
  user_attr: 'LDAP attribute that holds the user name, such as uid.',
  user_classes: 'LDAP object classes that identify users.',
  'username-claim': 'OpenID claim from which the user name is taken, such as email.',
  verify: 'Verify the TLS certificate of the directory server.',
};

const SCOPE = oneOf('users groups both');
const VANISHED = { ...TEXT, pattern: /^(?:(?:acl|properties|entry)(?:;(?:acl|properties|entry))*|none)$/ };

/** The properties that do not take just any text. */
const PROPERTY_SCHEMAS: Readonly<Record<string, Schema>> = {
  ...each<Schema>(
    'autocreate case-sensitive default groups-autocreate groups-overwrite query-userinfo secure verify',
    { type: 'boolean' },
  ),
  ...each('domain prompt', { ...TEXT, pattern: /^\S+$/ }),
  'acr-values': { ...TEXT, pattern: /^[^\s<>#"]*$/ },
  'groups-claim': { ...TEXT, pattern: /^[\w.-]+$/ },
  mode: oneOf('ldap ldaps ldap+starttls'),
  port: integer(1, 65535),
  sslversion: oneOf('tlsv1 tlsv1_1 tlsv1_2 tlsv1_3'),
  'sync-defaults-options': propertyString({
    ...each('enable-new full purge', OFF),
    'remove-vanished': VANISHED,
    scope: SCOPE,
  }),
  sync_attributes: { ...TEXT, pattern: /^\w+=[^,]+(?:,\s*\w+=[^,]+)*$/ },
  tfa: propertyString({
    type: { ...oneOf('oath yubico'), isRequired: true },
    ...each('digits step', INTEGER),
    ...each('id key url', TEXT),
  }),
  user_attr: { ...TEXT, pattern: /^\S{2,}$/ },
};

const names = [...new Set([...COMMON_PROPERTIES, ...Object.values(OPTIONAL).flat()])].sort();
const settings: readonly OptionDeclaration[] = [
  ...names.map((name) => ({ ...stringOption(name, PROPERTY_HELP[name] ?? ''), ...PROPERTY_SCHEMAS[name] })),
  {
    name: 'check-connection',
    since: '8',
    type: 'boolean',
    description: 'Test the connection to the LDAP or Active Directory server before saving.',
  },
  stringOption('password', 'Password of the bind user (--bind_dn) on the directory server.'),
];

function command(
  verb: string,
  description: string,
  run: (process: Process, given: Text) => ProgramRun,
  options: readonly OptionDeclaration[],
): CommandDeclaration {
  return {
    words: ['realm', verb],
    implementedBy: API_MODULE,
    arguments: [realmArgument],
    options,
    description,
    run: (process, { text }) => catchPveError(process, () => run(process, text)),
  };
}

export const realmCommands: readonly CommandDeclaration[] = [
  command(
    'add',
    'Add an authentication realm, so that users can log in through LDAP, Active Directory or OpenID Connect.',
    add,
    [
      ...settings,
      {
        ...stringOption('type', 'Type of the realm: ldap, ad (Active Directory) or openid.'),
        isRequired: true,
        refuse: enumValidator(TYPES),
      },
    ],
  ),
  command('delete', 'Delete an authentication realm. Its users can no longer log in.', remove, []),
  command('modify', 'Change the settings of an authentication realm.', modify, [
    ...settings.filter(({ name }) => name !== 'username-claim'),
    { ...stringOption('delete', 'Settings to remove, separated by commas.'), isList: true },
  ]),
  command('sync', "Import users and groups from the realm's LDAP or Active Directory server.", sync, [
    { name: 'dry-run', type: 'boolean', description: 'Show what would change, without changing anything.' },
    { name: 'enable-new', type: 'boolean', description: 'Enable newly imported users immediately.' },
    {
      ...VANISHED,
      name: 'remove-vanished',
      description:
        'What to remove when users or groups no longer exist in the directory: acl, entry, properties or none.',
    },
    { ...stringOption('scope', 'What to import: users, groups or both.'), ...SCOPE },
  ]),
];
