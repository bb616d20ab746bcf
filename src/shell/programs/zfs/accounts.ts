/** Users and groups of a host by name and number (getpwnam(3), getgrgid(3)). */
import type { OwnerProperty } from '#simulator/zfs/dataset-properties.ts';
import type { Process } from '../../types.ts';

export type AccountContext = Pick<Process, 'ctx' | 'host'>;

interface Account {
  readonly name: string;
  readonly id: string;
}

/** The accounts in /etc/passwd. Each group has the same name and id as its user. */
function accounts({ ctx, host }: AccountContext): readonly Account[] {
  const text = ctx.world.os[host]?.files['/etc/passwd']?.content ?? '';
  return text.split('\n').flatMap((line) => {
    const [name = '', , id] = line.split(':');
    return id === undefined ? [] : [{ name, id }];
  });
}

/** The numeric id of a user or group, or `name` itself if it is unknown. */
export function accountId(context: AccountContext, name: string): string {
  return accounts(context).find((account) => account.name === name)?.id ?? name;
}

/** The name of a user or group by its number; undefined when there is none. */
export function accountName(context: AccountContext, id: string): string | undefined {
  return accounts(context).find((account) => account.id === id)?.name;
}

/** Resolves an owner given by name or id. An unassigned id is accepted, but an unknown name returns undefined. */
export function ownerName(
  context: AccountContext,
  { kind, owner }: Pick<OwnerProperty, 'kind' | 'owner'>,
): string | undefined {
  const isNumber = /^\d+$/.test(owner);
  if (kind === 'project') return isNumber ? owner : undefined;
  const account = accounts(context).find(({ name, id }) => owner === (isNumber ? id : name));
  return account?.name ?? (isNumber ? owner : undefined);
}
