/**
 * The "Cluster Network" fields of the Create Cluster and Join Cluster dialogs, which select an address for each
 * Corosync link.
 */
import type { Viewer } from '../../action.ts';
import type { Field, Option, Values } from '../../form.ts';

export const LINK_NAMES: readonly string[] = Array.from({ length: 8 }, (_, number) => `link${number}`);

/** Lists the node's addresses, sorted by interface name. The first is therefore often not the management address. */
function addressOptions({ world, host }: Pick<Viewer, 'world' | 'host'>): Option[] {
  return (world.hardware.hosts[host]?.nics ?? [])
    .filter(({ address }) => address !== '')
    .map(({ name, bridge = name, address }) => ({ value: address, label: `${address} (${bridge})`, bridge }))
    .sort((a, b) => (a.bridge < b.bridge ? -1 : 1))
    .map(({ value, label }) => ({ value, label }));
}

export function linkField(
  viewer: Viewer,
  values: Values,
  number: number,
): Field & { readonly kind: 'choice' } {
  const name = `link${number}`;
  const others = LINK_NAMES.filter((other) => other !== name).map((other) => values[other]);
  return {
    kind: 'choice',
    name,
    label: `Link ${number}`,
    initial: '',
    column: 'wide',
    options: addressOptions(viewer),
    validate: (address) => (others.includes(address) ? viewer.text('duplicateLink') : undefined),
  };
}

/** Builds the link fields: link 0, the links that were added, and an "Add" button while an address is unused. */
export function linkEditor(viewer: Viewer, values: Values): Field[] {
  const addresses = addressOptions(viewer).map(({ value }) => value);
  const [first = ''] = addresses;
  const chosen: Values = { link0: first, ...values };
  const free = addresses.find((address) => LINK_NAMES.every((name) => chosen[name] !== address));
  const next = LINK_NAMES.find((name, number) => number > 0 && !values[name]);
  return LINK_NAMES.flatMap((name, number): Field[] => {
    const field = linkField(viewer, chosen, number);
    if (number === 0) return [{ ...field, initial: first, isRequired: true }];
    return values[name] || (name === next && free !== undefined)
      ? [{ ...field, whenAdded: free ?? first }]
      : [];
  });
}

export function linksOf(values: Values): Values {
  return Object.fromEntries(LINK_NAMES.flatMap((name) => (values[name] ? [[name, values[name]]] : [])));
}

/**
 * Converts a command's `--linkN` options to field values. Returns undefined if a link has a priority or an address
 * that the dialog does not offer.
 */
export function offeredLinks(viewer: Pick<Viewer, 'world' | 'host'>, options: Values): Values | undefined {
  const links = Object.entries(linksOf(options)).map(([name, value]) => [
    name,
    value.replace(/^address=/, ''),
  ]);
  const offered = addressOptions(viewer).map(({ value }) => value);
  return links.every(([, address = '']) => offered.includes(address)) ? Object.fromEntries(links) : undefined;
}
