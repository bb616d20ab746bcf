/** Encodes a cluster's inventory and assumptions as compressed JSON for a share link, and decodes them. */
import { inflateSync, strFromU8 } from 'fflate';
import * as z from 'zod/mini';
import { fromBase64Url } from '#course/files/base64-url.ts';
import { packFile, unpackFile } from '#course/files/packed.ts';
import { anonymise } from '#my-cluster/anonymise.ts';
import type { Cluster } from '#my-cluster/assumptions.ts';
import { assumptionsSchema } from '#my-cluster/assumptions.ts';
import { inventorySchema } from '#my-cluster/inventory.ts';
import { migrateClusterLink } from '#my-cluster/migrate-link.ts';
import type { Fields } from '../../ui/frame/fragment.ts';

export const WIDGET_ID = 'my-cluster';
const FORMAT = '3';
const DATA_LENGTH_MAX = 200_000;
const JSON_BYTES_MAX = 4_000_000;

const clusterSchema = z.object({ inventory: inventorySchema, assumptions: assumptionsSchema });

export function encodeCluster({ inventory, assumptions }: Cluster, keepsNames: boolean): Fields {
  const json = JSON.stringify({ inventory: keepsNames ? inventory : anonymise(inventory), assumptions });
  return { v: FORMAT, data: packFile(json) };
}

/** Decompresses the data of link versions 1 and 2, which are deflated without a checksum. */
function unpackLegacy(data: string, bytesMax: number): ReturnType<typeof unpackFile> {
  const json = inflateSync(fromBase64Url(data), { out: new Uint8Array(bytesMax + 1) });
  return json.length > bytesMax ? { problem: 'too-large', bytesMax } : { text: strFromU8(json) };
}

/** Decodes the cluster from a link's fields; undefined if the link is damaged. */
export function decodeCluster({ v, data = '' }: Fields): Cluster | 'too-large' | undefined {
  if (v !== FORMAT && v !== '2' && v !== '1') return undefined;
  if (data.length > DATA_LENGTH_MAX) return 'too-large';
  try {
    const json = (v === FORMAT ? unpackFile : unpackLegacy)(data, JSON_BYTES_MAX);
    if ('problem' in json) return json.problem === 'too-large' ? json.problem : undefined;
    const content: unknown = JSON.parse(json.text);
    return clusterSchema.safeParse(v === '1' ? migrateClusterLink(content) : content).data;
  } catch {
    return undefined;
  }
}
