/** Encodes the block builder's diagram in the URL. */

import { readDiagram, writeDiagram } from '#course/models/block-diagram/notation.ts';
import type { Group } from '#course/models/block-diagram/tree.ts';
import type { SettingsCodec } from '../../../authoring.ts';

export function capacityCodec(id: string, initial: Group): SettingsCodec<Group> {
  return {
    id,
    initial,
    opening: initial,
    encode: (root) => ({ blocks: writeDiagram(root) }),
    decode: ({ blocks }) => (blocks === undefined ? initial : readDiagram(blocks)),
  };
}
