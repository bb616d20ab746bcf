/** Encodes the storage layers widget's selected fault in the URL. */
import { FAULTS, type Fault, STACKS, traceFault } from '#course/models/architecture/storage-layers.ts';
import { oneOf, type SettingsCodec } from '../../../authoring.ts';

export type Selection = Fault | 'none';

export const codec: SettingsCodec<Selection> = {
  id: 'storage-layers',
  initial: 'lostWrite',
  opening: 'none',
  encode: (fault) => ({ fault }),
  decode: ({ fault }) => oneOf([...FAULTS, 'none']).read(fault ?? codec.initial),
};

/** The answer to the prediction question: the number of stacks that return correct data after a lost write. */
export const layersOutcome = (fault: Selection) =>
  fault === 'lostWrite'
    ? String(STACKS.filter((stack) => traceFault(stack, fault).result === 'correct').length)
    : undefined;
