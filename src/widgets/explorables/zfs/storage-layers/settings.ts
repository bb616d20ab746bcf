/** The selected fault in the link. */
import { FAULTS, type Fault } from '../../../../course/models/architecture/storage-layers.ts';
import { oneOf } from '../../../ui/controls/link-fields.ts';
import type { SettingsCodec } from '../../../ui/frame/useLinkedSettings.ts';

export const codec: SettingsCodec<Fault> = {
  id: 'storage-layers',
  initial: 'lostWrite',
  encode: (fault) => ({ fault }),
  decode: ({ fault }) => oneOf(FAULTS).read(fault ?? codec.initial),
};
