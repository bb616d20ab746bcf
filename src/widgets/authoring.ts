/**
 * The public interface for widgets, from which the explorables take all shared parts. It holds only named re-exports,
 * which `site/build/widget-imports.ts` turns into direct imports. Node and workers cannot load it.
 */

// The frame, and the settings in the link.

export { readSessionStorage, readStorage, writeSessionStorage } from './ui/browser/web-storage.ts';
export { ACTIONS_MAX, actionCodec, useActionLog } from './ui/controls/action-log.ts';
export { indices } from './ui/controls/indices.ts';
export {
  anyText,
  duration,
  type Format,
  flag,
  ifSet,
  type LinkFields,
  linkCodec,
  list,
  numberWhere,
  oneOf,
  optional,
  row,
  share,
  sliders,
  whole,
} from './ui/controls/link-fields.ts';
export { linkWith, onAddressChange, partInAddress, writePart } from './ui/frame/address.ts';
export { CopyButton } from './ui/frame/CopyButton.tsx';
export { hasWrongChecksum, withChecksum } from './ui/frame/checksum.ts';
export { Disclosure } from './ui/frame/Disclosure.tsx';
export { withErrorBoundary } from './ui/frame/ErrorBoundary.tsx';
export {
  encodeFields,
  type Fields,
  formatFragment,
  fragmentTo,
  parseFragment,
  readPart,
  withPart,
} from './ui/frame/fragment.ts';
export { frameTexts } from './ui/frame/frame-texts.ts';
export type { GuessProps } from './ui/frame/Guess.tsx';
export { importWithRetry } from './ui/frame/import-with-retry.ts';
export { LinkedFrame } from './ui/frame/LinkedFrame.tsx';
export { useLang } from './ui/frame/lang.ts';
export { MoreInColumn } from './ui/frame/MoreInColumn.tsx';
export { pagePath } from './ui/frame/page-path.ts';
export { publicAddress, reachOf } from './ui/frame/public-address.ts';
export { TryInTerminal } from './ui/frame/TryInTerminal.tsx';
export {
  checksummed,
  type LinkedSettings,
  type SettingsCodec,
  useLinkedSettings,
} from './ui/frame/useLinkedSettings.ts';
export { useModule } from './ui/frame/useModule.ts';
export { usePrinting } from './ui/frame/usePrinting.ts';
export { WidgetFrame } from './ui/frame/WidgetFrame.tsx';
export { JobBar } from './ui/job/JobBar.tsx';
export { useJob } from './ui/job/useJob.ts';

// Controls.

export { Button, LinkButton } from './ui/controls/Button.tsx';
export { Checkbox } from './ui/controls/Checkbox.tsx';
export { Choice } from './ui/controls/Choice.tsx';
export { ClickerSteps } from './ui/controls/ClickerSteps.tsx';
export { type AlternativeNotation, DurationField } from './ui/controls/DurationField.tsx';
export { issueText } from './ui/controls/issue-text.ts';
export { NotationField, type NumberFieldProps } from './ui/controls/NotationField.tsx';
export { NumberField } from './ui/controls/NumberField.tsx';
export { PercentField } from './ui/controls/PercentField.tsx';
export { Player } from './ui/controls/Player.tsx';
export { Presets } from './ui/controls/Presets.tsx';
export { RowList } from './ui/controls/RowList.tsx';
export { fieldNote } from './ui/controls/reading-note.ts';
export { RefusalContext, type RefusedEntry, useRefusedEntries } from './ui/controls/refused-entries.ts';
export { Select, SelectInput } from './ui/controls/Select.tsx';
export { Slider } from './ui/controls/Slider.tsx';
export { Stepper } from './ui/controls/Stepper.tsx';
export { TextField } from './ui/controls/TextField.tsx';
export { sharedTexts } from './ui/controls/texts.ts';
export { useConfirm } from './ui/controls/useConfirm.tsx';
export { useDraft } from './ui/controls/useDraft.ts';
export { WholeNumberField } from './ui/controls/WholeNumberField.tsx';

// Drawings, charts and readouts.

export { Chart, type Plot } from './ui/chart/Chart.tsx';
export { Cursor, fittingLabel, Lane, NO_SCALE, type Span } from './ui/chart/Lanes.tsx';
export { ArchitecturePicture } from './ui/drawings/ArchitecturePicture.tsx';
export { BootWarning } from './ui/drawings/BootWarning.tsx';
export { Block } from './ui/drawings/cast/Block.tsx';
export { Customer, Customers } from './ui/drawings/cast/Customer.tsx';
export { Disk as SvgDisk, Order } from './ui/drawings/cast/Disk.tsx';
export { Badge, Bubble, Label } from './ui/drawings/cast/Label.tsx';
export { Picture } from './ui/drawings/cast/Picture.tsx';
export { Server } from './ui/drawings/cast/Server.tsx';
export { Shop } from './ui/drawings/cast/Shop.tsx';
export { GuestMark } from './ui/drawings/GuestMark.tsx';
export { CountMeter, LevelMeter } from './ui/drawings/Meter.tsx';
export { GuestPill, NodeBox, PowerButton, QDeviceMark } from './ui/drawings/Node.tsx';
export { NodePair, PairedNode } from './ui/drawings/NodePair.tsx';
export { Disk, Disks, Vdev, Vdevs } from './ui/drawings/Pool.tsx';
export { QrCode } from './ui/drawings/QrCode.tsx';
export { SQUARES_WIDTH, Squares } from './ui/drawings/Squares.tsx';
export { Status, StatusIcon, type Tone } from './ui/drawings/StatusIcon.tsx';
export { ProgramOutput, Verdict } from './ui/drawings/Verdict.tsx';
export { type Wire, Wires } from './ui/drawings/Wires.tsx';
export { ExpressionMath } from './ui/formula/ExpressionMath.tsx';
export { FormulaStep } from './ui/formula/FormulaStep.tsx';
export { Figures } from './ui/readouts/Figures.tsx';
export { Legend } from './ui/readouts/Legend.tsx';
export { Table, type TableProps } from './ui/readouts/Table.tsx';

// Texts, and numbers and durations in the reader's notation.

export { formatHours } from '#availability/notation/duration.ts';
export { formatNumber } from '#availability/notation/format-number.ts';
export { clockText, durationText, secondsText, spanText } from '#i18n/duration.ts';
export { type Lang, LOCALES, narrowNoBreakSpace, toLang } from '#i18n/language.ts';
export { type Texts, tableFor, textsFor } from '#i18n/texts.ts';
export { binaryText, decimalText } from './ui/text/byte-text.ts';
export { InlineMarkdown } from './ui/text/InlineMarkdown.tsx';
export { withUnit } from './ui/text/units.ts';
export { zfsSizeText } from './ui/text/zfs-size-text.ts';

// Availability formulas.

export {
  parallelUnavailability,
  redundantUnavailability,
  seriesUnavailability,
} from '#availability/combine.ts';
export { downtimeIn, periodHours } from '#availability/downtime.ts';
export { announced } from './ui/announce/announced.ts';
