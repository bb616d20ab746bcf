/**
 * Helpers for the guest that is selected in the web interface, and for building and parsing `qm` and `pct` commands.
 */
import type { GuestResourceRow } from '#shell/api/resources.ts';
import type { Request } from '#shell/types.ts';
import { guestConfigFile } from '#simulator/guests/config.ts';
import type { GuestConfigFile } from '#simulator/guests/config-text.ts';
import { CT, type GuestKind, VM } from '#simulator/guests/kinds.ts';
import { isManagedResource } from '#simulator/ha/live/node-guests.ts';
import { type Context, isAtLeast, type Target } from '../../action.ts';
import { commandLine, type ParsedCommand, readArguments } from '../../command-line.ts';
import type { Values } from '../../form.ts';

export function selectedGuest({ selected }: Context): GuestResourceRow | undefined {
  return selected && 'vmid' in selected ? selected : undefined;
}

export function selectedKind({ selected }: Context): GuestKind {
  return selected?.type === 'lxc' ? CT : VM;
}

export function selectedId(context: Context): string {
  return String(selectedGuest(context)?.vmid ?? '');
}

/** The selected guest's configuration file; empty once the guest is gone. */
export function selectedFile(context: Context): GuestConfigFile {
  const { world, host, node } = context;
  const file = guestConfigFile(world, host, selectedKind(context).type, selectedId(context), node);
  return file ?? { config: {}, snapshots: {} };
}

export function isRunning(context: Context): boolean {
  return ['running', 'paused', 'io-error'].includes(selectedGuest(context)?.status ?? '');
}

export function isHaManaged(context: Context): boolean {
  const id = `${selectedKind(context).service}:${selectedId(context)}`;
  return isManagedResource(context.world, context.host, id);
}

/** Returns the selected guest's title, such as `VM 100 (web1)`. Releases before 8.4 omit the name. */
export function guestTitle(context: Context): string {
  const name = isAtLeast(context, '8.4') ? selectedGuest(context)?.name : undefined;
  return `${selectedKind(context).noun} ${selectedId(context)}${name === undefined ? '' : ` (${name})`}`;
}

/** Builds a request that runs `qm VERB VMID OPERANDS --OPTIONS`, or the same with `pct`, on the guest's node. */
export function guestRequest(
  context: Context,
  verb: string,
  operands: readonly string[] = [],
  options: Values = {},
): Request {
  const words = [selectedKind(context).tool, ...verb.split(' '), selectedId(context), ...operands];
  return { host: context.node, line: commandLine(words, options) };
}

/** Converts a checkbox value to an option value: `1` if ticked, and otherwise empty, which omits the option. */
export function flagOption(value: string | undefined): string {
  return value === '1' ? '1' : '';
}

interface GuestCommand {
  readonly kind: GuestKind;
  readonly vmid: string;
  /** The browser tab and tree entry for the equivalent click. */
  readonly place: Target & { readonly host: string };
  readonly operands: readonly string[];
  readonly options: Values;
}

/** Reads `qm VERB 100 …` or `pct VERB 100 …`, which must have exactly `operands` further arguments. */
export function readGuestCommand(
  { host, words }: ParsedCommand,
  verb: string,
  syntax: Parameters<typeof readArguments>[2] & { readonly operands?: number } = {},
): GuestCommand | undefined {
  const kind = words[0] === CT.tool ? CT : VM;
  const { positional: [vmid = '', ...operands] = [], options = {} } =
    readArguments(words, `${kind.tool} ${verb}`, syntax) ?? {};
  if (!/^\d+$/.test(vmid) || operands.length !== (syntax.operands ?? 0)) return undefined;
  return { kind, vmid, place: { host, resource: `${kind.type}/${vmid}` }, operands, options };
}
