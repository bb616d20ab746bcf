/** Types for declaring zpool and zfs. Parsing, usage texts and completion are all derived from these declarations. */
import type { OpenZfsVersion } from '#simulator/zfs/types.ts';
import type { Process } from '../../types.ts';
import type { OptionTable } from '../getopt.ts';

/** The kind of object that an operand names, for completion. */
export type OperandKind = 'pool' | 'vdev' | 'device' | 'dataset' | 'filesystem' | 'snapshot' | 'property';

export interface SubcommandShape {
  readonly name: string;
  /** Alternative names of the subcommand. */
  readonly aliases?: readonly string[];
  /** The first OpenZFS version with this subcommand. If absent, all versions have it. */
  readonly since?: OpenZfsVersion;
  /** The synopsis and options that applied before each listed `version`, oldest first. */
  readonly before?: readonly ({ readonly version: OpenZfsVersion } & Pick<
    SubcommandShape,
    'synopsis' | 'options'
  >)[];
  /** Lines of the usage text, without the leading tab. */
  readonly synopsis: readonly string[];
  readonly options: OptionTable;
  /** Operand kinds by position. The last entry applies to all further operands. */
  readonly operands?: readonly OperandKind[];
}

/** Which properties a usage text of zpool lists. */
export type PropertyList = 'pool' | 'vdev';

export interface ToolShape {
  readonly name: 'zpool' | 'zfs';
  /** Subcommands in the order of the usage text, which separates groups with a blank line. */
  readonly groups: readonly (readonly SubcommandShape[])[];
  /** Returns the text after the synopsis: notes or the list of properties. */
  readonly usageNote: (
    subcommand: SubcommandShape | undefined,
    properties: PropertyList | undefined,
  ) => string;
  readonly candidates: (process: Pick<Process, 'ctx' | 'host'>, kind: OperandKind) => readonly string[];
}
