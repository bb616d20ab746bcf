/** The SSH server: its configuration, its host keys, and where it listens. */

import { findAddress } from '../../hardware/reachability.ts';
import type { Context } from '../../kernel/types.ts';
import type { ConfigLine } from '../files/config-files.ts';
import { localText, readConfigFile } from '../files/config-files.ts';
import type { OsWorld, SshdSettings } from '../types.ts';
import { failStart, reportIgnored } from '../unit-reports.ts';
import { isUnitActive } from '../units.ts';
import { loadPrivateKey } from './ssh-keys.ts';

export const SSHD_CONFIG = '/etc/ssh/sshd_config';

/** The keywords that take effect, with OpenSSH's defaults. */
const DEFAULTS: SshdSettings = {
  port: ['22'],
  listenaddress: ['0.0.0.0'],
  permitrootlogin: ['prohibit-password'],
  pubkeyauthentication: ['yes'],
  passwordauthentication: ['yes'],
  strictmodes: ['yes'],
  authorizedkeysfile: ['.ssh/authorized_keys', '.ssh/authorized_keys2'],
  hostkey: ['/etc/ssh/ssh_host_ed25519_key', '/etc/ssh/ssh_host_rsa_key'],
  allowusers: [],
  denyusers: [],
  allowgroups: [],
  denygroups: [],
};

/** The values of these keywords accumulate. For every other keyword, the first line wins. */
const REPEATABLE = /^(port|listenaddress|hostkey|allow.*|deny.*)$/;

/** Valid keywords that change nothing the simulator shows. */
const HARMLESS =
  /^(acceptenv|allowagentforwarding|clientalive(countmax|interval)|compression|debianbanner|gatewayports|(gssapi|kerberos|x11|hostbased|ignore)\w+|ipqos|permit(emptypasswords|tunnel|user\w+)|print(motd|lastlog)|protocol|rekeylimit|subsystem|syslogfacility|tcpkeepalive|use(dns|pam)|versionaddendum|xauthlocation)$|^(kbdinteractive|challengeresponse)authentication no$/;

/** The remaining valid keywords, which are accepted but reported as not simulated. */
const IGNORED =
  /^(addressfamily|\w+(forwarding|algorithms|keytypes|timeout)|authenticationmethods|authorized(keyscommand|principals)\w*|banner|chrootdirectory|ciphers|exposeauthinfo|fingerprinthash|forcecommand|host(certificate|keyagent)|include|(kbdinteractive|challengeresponse)authentication|log(ingracetime|level|verbose)|macs|match|max(authtries|sessions|startups)|(moduli|pid)file|pamservicename|permit(listen|open|tty)|(persource|streamlocal|sshd)\w+|pubkeyauthoptions|rdomain|refuseconnection|requiredrsasize|revokedkeys|securitykeyprovider|setenv|trustedusercakeys)$/;

function valueError(keyword: string, { key, values: [value] }: ConfigLine): string | undefined {
  if (value === undefined) return `no argument after keyword "${key}"`;
  if (keyword === 'port' && !(/^\d+$/.test(value) && Number(value) > 0 && Number(value) < 65_536))
    return 'Badly formatted port number.';
  const isValid =
    keyword === 'permitrootlogin'
      ? /^(yes|no|(prohibit|without)-password|forced-commands-only)$/i.test(value)
      : DEFAULTS[keyword]?.[0] !== 'yes' || /^(yes|no)$/i.test(value);
  return isValid ? undefined : `unsupported option "${value}".`;
}

function isHarmless({ key, values }: ConfigLine): boolean {
  return [key, `${key} ${values[0]}`].some((text) => HARMLESS.test(text.toLowerCase()));
}

function isHonoured({ key, values }: ConfigLine): boolean {
  // Addresses with a port and users restricted to a subnet are not simulated.
  return Object.hasOwn(DEFAULTS, key.toLowerCase()) && !values.some((value) => /[^:]:\d|@.*\//.test(value));
}

function lineErrors(entry: ConfigLine): string[] {
  const { key, path, line } = entry;
  const keyword = key.toLowerCase();
  if (!Object.hasOwn(DEFAULTS, keyword) && !isHarmless(entry) && !IGNORED.test(keyword))
    return [`${path}: line ${line}: Bad configuration option: ${key}`];
  const error = valueError(keyword, entry);
  return error === undefined ? [] : [`${path} line ${line}: ${error}`];
}

/** The public halves of the host keys, the preferred one first. */
export function hostKeys(world: OsWorld, host: string, settings = world.os[host]?.sshd): string[] {
  return (settings?.hostkey ?? []).flatMap((path) => loadPrivateKey(world.os[host]?.files[path]) ?? []);
}

/** Reads the configuration as `sshd -t` does. `ignored` lists the lines that are not simulated. */
export function readSshdConfig(world: OsWorld, host: string) {
  const lines = readConfigFile(world, host, SSHD_CONFIG, 'include');
  const matches = lines.filter(({ key }) => key.toLowerCase() === 'match');
  const global = lines.filter(
    ({ path, line }) => !matches.some((match) => match.path === path && match.line < line),
  );
  const given: Record<string, readonly string[]> = {};
  for (const { key, values } of global.filter(isHonoured)) {
    const keyword = key.toLowerCase();
    if (REPEATABLE.test(keyword)) given[keyword] = [...(given[keyword] ?? []), ...values];
    else
      given[keyword] ??=
        keyword === 'authorizedkeysfile' ? values : values.map((value) => value.toLowerCase());
  }
  const settings: SshdSettings = { ...DEFAULTS, ...given };
  const errors = lines.flatMap(lineErrors);
  const ignored =
    errors.length > 0
      ? []
      : global
          .filter((line) => !isHonoured(line) && !isHarmless(line))
          .map(({ path, key }) => `${path}: ${key}`);
  const unknown = errors.filter((error) => error.includes('Bad configuration')).length;
  if (unknown > 0) errors.push(`${SSHD_CONFIG}: terminating, ${unknown} bad configuration options`);
  if (localText(world, host, SSHD_CONFIG) === undefined)
    errors.push(`${SSHD_CONFIG}: No such file or directory`);
  if (errors.length === 0 && hostKeys(world, host, settings).length === 0)
    errors.push('sshd: no hostkeys available -- exiting.');
  return { settings, errors, ignored };
}

/** Applies the configuration when sshd starts or reloads. An invalid configuration makes the service fail. */
export function startSshd(ctx: Context<OsWorld>, host: string): void {
  const { settings, errors, ignored } = readSshdConfig(ctx.world, host);
  const canBind = settings.listenaddress?.some(
    (address) => /^(0\.0\.0\.0|::|127\..*)$/.test(address) || findAddress(ctx.world, address)?.host === host,
  );
  const os = ctx.world.os[host];
  reportIgnored(ctx, host, 'ssh', ignored);
  if (errors.length > 0) failStart(ctx, host, 'ssh', errors, 255);
  else if (!canBind) failStart(ctx, host, 'ssh', ['fatal: Cannot bind any address.'], 255);
  else if (os) os.sshd = settings;
}

export function isSshListening(world: OsWorld, host: string, address: string, port = 22): boolean {
  const { port: ports = [], listenaddress = [] } = world.os[host]?.sshd ?? {};
  return (
    isUnitActive(world, host, 'ssh') &&
    ports.includes(String(port)) &&
    listenaddress.some((own) => own === '0.0.0.0' || own === address)
  );
}
