/**
 * The valid values of VM settings that the simulator stores but does not interpret. Only the command line checks them,
 * so that pages without a shell need not load them.
 */
import type { Schema } from '#simulator/settings/property-string.ts';
import { each, INTEGER, OFF, oneOf, propertyString, TEXT } from '#simulator/settings/schemas.ts';

const matching = (pattern: RegExp): Schema => ({ ...TEXT, pattern });

const LAYOUTS =
  'da de de-ch en-gb en-us es fi fr fr-be fr-ca fr-ch hu is it ja lt mk nl no pl pt pt-br sl sv tr';
const VERSION = String.raw`-\d+(?:\.\d+)+`;
const REVISION = String.raw`(?:\+pve\d+)?`;
const MACHINE = new RegExp(
  `^(?:pc|q35|pc(?:-i440fx|-q35)?${VERSION}${REVISION}(?:\\.pxe)?|virt(?:${VERSION})?${REVISION})$`,
);

export const SETTING_VALUES: Readonly<Record<string, Schema>> = {
  cpu: propertyString(
    {
      ...each('cputype flags hv-vendor-id phys-bits reported-model', TEXT),
      ...each('guest-phys-bits level', INTEGER),
      hidden: OFF,
    },
    'cputype',
  ),
  keyboard: oneOf(LAYOUTS),
  machine: propertyString(
    {
      type: matching(MACHINE),
      'aw-bits': INTEGER,
      viommu: oneOf('intel virtio'),
      ...each('enable-s3 enable-s4', OFF),
    },
    'type',
  ),
  rng0: propertyString(
    {
      source: { ...oneOf('/dev/urandom /dev/random /dev/hwrng'), isRequired: true },
      ...each('max_bytes period', INTEGER),
    },
    'source',
  ),
  smbios1: propertyString({
    ...each('family manufacturer product serial sku version', TEXT),
    base64: OFF,
    uuid: matching(/^[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}$/i),
  }),
  spice_enhancements: propertyString({ foldersharing: OFF, videostreaming: oneOf('off all filter') }),
  startdate: matching(/^(?:now|\d{4}-\d\d?-\d\d?(?:T\d\d?:\d\d?:\d\d?)?)$/),
};
