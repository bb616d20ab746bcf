/** Formats the delegated permissions that `zfs allow` prints (`print_fs_perms()`). */
import type { GrantedPermission } from '#simulator/zfs/dataset/delegation.ts';
import type { Grantee } from '#simulator/zfs/dataset/delegation-keys.ts';

const WIDTH = 70;

/** One section, with a row of permissions for each grantee. */
function section(
  title: string,
  granted: readonly GrantedPermission[],
  nameOf: (who: Grantee) => string,
): string {
  if (granted.length === 0) return '';
  const rows = [...Map.groupBy(granted, ({ who }) => nameOf(who))].map(([name, own]) => {
    const permissions = own.map(({ permission }) => permission).join(',');
    return `\t${name}${name === '' ? '' : ' '}${permissions}\n`;
  });
  return `${title}:\n${rows.join('')}`;
}

/**
 * Formats all permissions on one dataset.
 * @param accountName resolves a user or group id, or returns undefined if it is unknown
 */
export function permissionsText(
  dataset: string,
  granted: readonly GrantedPermission[],
  accountName: (id: string) => string | undefined,
): string {
  const ofKind = (kind: Grantee['kind']) => granted.filter(({ who }) => who.kind === kind);
  const people = granted.filter(({ who }) => !['set', 'create'].includes(who.kind));
  const nameOf = ({ kind, name }: Grantee) =>
    kind === 'everyone' ? kind : `${kind} ${accountName(name) ?? `(unknown: ${name})`}`;
  const reaching = (isLocal: boolean, isDescendent: boolean) =>
    people.filter((one) => one.isLocal === isLocal && one.isDescendent === isDescendent);
  const heading = `---- Permissions on ${dataset} `;
  return (
    `${heading.padEnd(WIDTH, '-')}\n` +
    section('Permission sets', ofKind('set'), ({ name }) => name) +
    section('Create time permissions', ofKind('create'), ({ name }) => name) +
    section('Local permissions', reaching(true, false), nameOf) +
    section('Descendent permissions', reaching(false, true), nameOf) +
    section('Local+Descendent permissions', reaching(true, true), nameOf)
  );
}
