/** Checks the processor type in `--cpu`. */

import { readProperties } from '#simulator/settings/property-string.ts';
import { isListed } from '../../not-simulated.ts';

/** Built-in types. Named models are listed by family, since each release adds variants. */
const TYPES = `host max kvm{32,64} qemu{32,64} x86-64-v{2,2-AES,3,4} 486 pentium{,2,3} core{,2}duo athlon phenom
  Conroe Penryn KnightsMill Opteron_G{1,2,3,4,5} EPYC* Nehalem* Westmere* {Sandy,Ivy}Bridge* Haswell* Broadwell*
  Skylake-{Client,Server}* Cascadelake-Server* Cooperlake* Icelake-{Client,Server}*
  {Sapphire,Granite,Diamond}Rapids* {Sierra,Clearwater}Forest*`;

export function validateCpuType(text: string): string | undefined {
  const type = readProperties(text, { defaultKey: 'cputype' }).cputype;
  if (type === undefined) return 'invalid format - CPU is missing cputype';
  if (type.startsWith('custom-')) return 'custom CPU models: not simulated yet';
  return isListed(TYPES, type)
    ? undefined
    : `invalid format - Built-in cputype '${type}' is not defined (missing 'custom-' prefix?)`;
}
