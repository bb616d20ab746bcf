/** The properties that a drive accepts on each bus. */
import { propertyKeysValidator } from '../../pve-cli/property-string.ts';

const COMMON =
  `file aio backup bps bps_max_length bps_rd bps_rd_max_length bps_wr bps_wr_max_length cache detect_zeroes discard format
  import-from iops iops_max iops_max_length iops_rd iops_rd_max iops_rd_max_length iops_wr iops_wr_max iops_wr_max_length
  mbps mbps_max mbps_rd mbps_rd_max mbps_wr mbps_wr_max media replicate rerror serial shared size snapshot volume
  werror`.split(/\s+/);
const BY_BUS: Readonly<Record<string, readonly string[]>> = {
  ide: ['model', 'ssd', 'wwn'],
  sata: ['ssd', 'wwn'],
  scsi: ['iothread', 'product', 'queues', 'ro', 'scsiblock', 'ssd', 'vendor', 'wwn'],
  virtio: ['iothread', 'ro'],
};

/** Returns an error message if a drive has an unknown property, as in `scsi0: vmdata:8,foo=1`. */
export function validateDrive(text: string, name: string): string | undefined {
  return propertyKeysValidator([...COMMON, ...(BY_BUS[name.replace(/\d+$/, '')] ?? [])])(text, name);
}
