/** The number of CPUs in every host. Scenarios differ only in memory, disks and networks. */
export const PROCESSORS = 4;

/** The CPU model as the kernel reports it: one socket, one thread per core. */
export const processorModel = {
  vendor: 'GenuineIntel',
  name: 'Intel(R) Xeon(R) E-2324G CPU @ 3.10GHz',
  family: 6,
  model: 167,
  stepping: 1,
  mhz: 3100,
  mhzFrom: 800,
  mhzTo: 4600,
  physicalAddressBits: 39,
  virtualAddressBits: 48,
  /** The cache sizes. L1 and L2 are per core; L3 is shared. */
  cachesKib: { l1d: 48, l1i: 32, l2: 512, l3: 8192 },
  flags:
    'fpu vme de pse tsc msr pae mce cx8 apic sep mtrr pge mca cmov pat pse36 clflush dts acpi mmx fxsr sse sse2 ss ht tm ' +
    'pbe syscall nx pdpe1gb rdtscp lm constant_tsc art arch_perfmon pebs bts rep_good nopl xtopology nonstop_tsc cpuid ' +
    'aperfmperf tsc_known_freq pni pclmulqdq dtes64 monitor ds_cpl vmx smx est tm2 ssse3 sdbg fma cx16 xtpr pdcm pcid ' +
    'sse4_1 sse4_2 x2apic movbe popcnt tsc_deadline_timer aes xsave avx f16c rdrand lahf_lm abm 3dnowprefetch ' +
    'cpuid_fault epb ssbd ibrs ibpb stibp ibrs_enhanced tpr_shadow flexpriority ept vpid ept_ad fsgsbase tsc_adjust ' +
    'bmi1 avx2 smep bmi2 erms invpcid avx512f avx512dq rdseed adx smap avx512ifma clflushopt intel_pt avx512cd sha_ni ' +
    'avx512bw avx512vl xsaveopt xsavec xgetbv1 xsaves dtherm ida arat pln pts hwp hwp_notify hwp_act_window hwp_epp ' +
    'hwp_pkg_req vnmi avx512vbmi umip pku ospke avx512_vbmi2 gfni vaes vpclmulqdq avx512_vnni avx512_bitalg ' +
    'avx512_vpopcntdq rdpid fsrm md_clear flush_l1d arch_capabilities',
} as const;
