/**
 * Options of the real LVM tools that the simulator lacks: those common to all tools, then those of each program. The
 * lists are in the format of `expandNames`.
 */

export const UNSIMULATED_IN_ALL = `
    --commandprofile --config --debug --devices --devicesfile --driverloaded --help --journal --lockopt
    --longhelp --nohints --nolocking --profile --test --version`;

export const UNSIMULATED: Readonly<Record<string, string>> = {
  lvcreate: `
    -ACHIKMRWZacdhijkmprt --activate --addtag --alloc --autobackup --cache --cachedevice
    --cachemetadataformat --cachemode --cachepolicy --cachepool --cachesettings --cachesize --cachevol
    --chunksize --compression --contiguous --deduplication --discards --errorwhenfull
    --ignoreactivationskip --ignoremonitoring --major --metadataprofile --minor --mirrorlog --mirrors
    --monitor --nosync --noudevsync --permission --persistent --poolmetadatasize --poolmetadataspare
    --raidintegrity --raidintegrityblocksize --raidintegritymode --readahead --regionsize --reportformat
    --setactivationskip --setautoactivation --stripes --stripesize --vdo --vdopool --vdosettings
    --wipesignatures --zero`,
  lvdisplay: `
    -CHOSacdhmoqty --aligned --all --binary --colon --columns --configreport --foreign --history
    --ignorelockingfailure --logonly --maps --noheadings --nosuffix --options --quiet --readonly
    --segments --select --separator --shared --sort --unbuffered --units --yes`,
  lvextend: `
    -AIdhimnrt --alloc --autobackup --mirrors --nofsck --nosync --noudevsync --poolmetadatasize
    --reportformat --resizefs --stripes --stripesize --type --usepolicies`,
  lvremove: '-ASdht --autobackup --nohistory --noudevsync --reportformat --select',
  lvrename: '-Adht --autobackup --noudevsync --reportformat',
  lvs: `
    -Hdhqty --aligned --binary --configreport --foreign --history --ignorelockingfailure --logonly
    --nameprefixes --quiet --readonly --rows --shared --unbuffered --unquoted --yes`,
  pvcreate: `
    -MZdhtu --bootloaderareasize --dataalignment --dataalignmentoffset --labelsector --metadataignore
    --metadatasize --metadatatype --norestorefile --reportformat --restorefile --setphysicalvolumesize
    --uuid --zero`,
  pvdisplay: `
    -COSacdhmoqsty --aligned --all --binary --colon --columns --configreport --foreign
    --ignorelockingfailure --logonly --maps --noheadings --nosuffix --options --quiet --readonly
    --select --separator --shared --short --sort --unbuffered --units --yes`,
  pvremove: '-dht --reportformat',
  pvs: `
    -dhqty --aligned --binary --configreport --foreign --ignorelockingfailure --logonly --nameprefixes
    --quiet --readonly --rows --shared --unbuffered --unquoted --yes`,
  vgcreate: `
    -AMZcdhlpst --addtag --alloc --autobackup --clustered --dataalignment --dataalignmentoffset
    --labelsector --locktype --maxlogicalvolumes --maxphysicalvolumes --metadataprofile --metadatasize
    --metadatatype --physicalextentsize --pvmetadatacopies --reportformat --setautoactivation --shared
    --systemid --zero`,
  vgdisplay: `
    -ACOScdhoqsty --activevolumegroups --aligned --binary --colon --columns --configreport --foreign
    --ignorelockingfailure --logonly --noheadings --nosuffix --options --quiet --readonly --select
    --separator --shared --short --sort --unbuffered --units --yes`,
  vgremove: '-Sdht --noudevsync --reportformat --select',
  vgs: `
    -dhqty --aligned --binary --configreport --foreign --ignorelockingfailure --logonly --nameprefixes
    --quiet --readonly --rows --shared --unbuffered --unquoted --yes`,
};
