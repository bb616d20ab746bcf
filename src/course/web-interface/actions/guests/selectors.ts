/** Field builders shared by the dialogs, including the drop-downs for nodes, storages, files and bridges. */
import { bridgesOf } from '#simulator/guests/bridges.ts';
import { splitList } from '#simulator/settings/values.ts';
import { usableStorage } from '#simulator/storage/config.ts';
import { volumesOf } from '#simulator/storage/volumes.ts';
import type { Context } from '../../action.ts';
import { type Field, type Option, optionsFor } from '../../form.ts';

type Choice = Field & { readonly kind: 'choice' };

/** A required drop-down that starts with its first option. */
export function choice(name: string, label: string, options: readonly Option[]): Choice {
  return { kind: 'choice', name, label, options, initial: options[0]?.value ?? '', isRequired: true };
}

export function labelledOptions(labels: Readonly<Record<string, string>>): Option[] {
  return Object.entries(labels).map(([value, label]) => ({ value, label }));
}

export function toggle(name: string, label: string, isOn = false): Field {
  return { kind: 'switch', name, label, initial: isOn ? '1' : '0' };
}

export function numberField(
  name: string,
  label: string,
  initial: string,
  minimum: number,
  maximum?: number,
): Field {
  const field = { kind: 'number', name, label, initial, minimum, isRequired: initial !== '' } as const;
  return maximum === undefined ? field : { ...field, maximum };
}

/** Builds a text field that is shown only to match the real dialog and cannot be edited. */
export function unsimulatedField(name: string, label: string, placeholder = ''): Field {
  return { kind: 'text', name, label, initial: '', placeholder, isNotSimulated: true };
}

/** Places the fields in the dialog's right column. */
export function onRight(...fields: readonly Field[]): Field[] {
  return fields.map((field) => ({ ...field, column: 'right' }));
}

/** Marks the fields as shown only while "Advanced" is ticked. */
export function advanced(...fields: readonly Field[]): Field[] {
  return fields.map((field) => ({ ...field, isAdvanced: true }));
}

/** Builds a drop-down of the cluster's nodes. Offline nodes are listed, but fail validation. */
export function nodeChoice({ resources }: Context, name: string, label: string, except?: string): Choice {
  const nodes = resources.flatMap((row) => (row.type === 'node' && row.node !== except ? [row] : []));
  const online = nodes.filter(({ status }) => status === 'online').map(({ node }) => node);
  return {
    ...choice(name, label, optionsFor(nodes.map(({ node }) => node))),
    initial: online[0] ?? nodes[0]?.node ?? '',
    validate: (node) => (online.includes(node) ? undefined : `Node ${node} seems to be offline!`),
  };
}

/** Builds a drop-down of the storages on `context.node` that accept this content type, sorted by name. */
export function storageChoice({ resources, node, text }: Context, name: string, content: string): Choice {
  const storages = resources.flatMap((row) =>
    row.type === 'storage' && row.node === node && splitList(row.content).includes(content)
      ? [row.storage]
      : [],
  );
  return choice(name, text('storage'), optionsFor(storages.sort()));
}

export function isDirectory({ resources }: Context, storage: string | undefined): boolean {
  return resources.some(
    (row) => row.type === 'storage' && row.storage === storage && row.plugintype === 'dir',
  );
}

/**
 * Builds the storage drop-down for a new guest's disk. As in Proxmox VE, the first storage is preselected, which is
 * seldom the ZFS pool.
 */
export function diskStorageChoice(context: Context, content: string, chosen: string | undefined): Choice {
  const hint = isDirectory(context, chosen) ? context.text('rawInDirectory') : undefined;
  return { ...storageChoice(context, 'storage', content), hint };
}

/** Lists a storage's ISO images or container templates as options. As in Proxmox VE, the dialogs preselect none. */
export function fileOptions({ world, node }: Context, storage: string, content: string): Option[] {
  const usable = usableStorage(world, node, storage);
  return (usable.ok ? volumesOf(world, node, usable.value) : [])
    .filter((volume) => volume.content === content)
    .map(({ id }) => ({ value: id, label: id.replace(/^.*\//, '') }));
}

export function bridgeChoice({ world, node, text }: Context): Choice {
  return choice('bridge', text('bridge'), optionsFor(bridgesOf(world, node)));
}
