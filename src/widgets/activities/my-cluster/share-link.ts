/** A cluster in a link: the inventory and the assumptions as compressed JSON. */
import { deflateSync, inflateSync, strFromU8, strToU8 } from 'fflate';
import * as z from 'zod/mini';
import { migrateClusterLink } from '../../../compat/my-cluster-link.ts';
import { anonymise } from '../../../course/inspect/anonymise.ts';
import { assumptionsSchema, type Cluster, inventorySchema } from '../../../course/inspect/inventory.ts';
import type { Fields } from '../../ui/frame/fragment.ts';

export const WIDGET_ID = 'my-cluster';
const FORMAT = '2';
const DATA_LENGTH_MAX = 200_000;
const JSON_BYTES_MAX = 4_000_000;

const clusterSchema = z.object({ inventory: inventorySchema, assumptions: assumptionsSchema });

export function encodeCluster({ inventory, assumptions }: Cluster, keepsNames: boolean): Fields {
  const json = JSON.stringify({ inventory: keepsNames ? inventory : anonymise(inventory), assumptions });
  const base64 = btoa(strFromU8(deflateSync(strToU8(json), { level: 9 }), true));
  return { v: FORMAT, data: base64.replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '') };
}

/** Undefined for a damaged link. */
export function decodeCluster({ v, data = '' }: Fields): Cluster | 'too-large' | undefined {
  if (v !== FORMAT && v !== '1') return undefined;
  if (data.length > DATA_LENGTH_MAX) return 'too-large';
  try {
    const packed = strToU8(atob(data.replaceAll('-', '+').replaceAll('_', '/')), true);
    const json = inflateSync(packed, { out: new Uint8Array(JSON_BYTES_MAX + 1) });
    if (json.length > JSON_BYTES_MAX) return 'too-large';
    const content: unknown = JSON.parse(strFromU8(json));
    return clusterSchema.safeParse(v === FORMAT ? content : migrateClusterLink(content)).data;
  } catch {
    return undefined;
  }
}
