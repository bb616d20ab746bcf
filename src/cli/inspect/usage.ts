export const INSPECT_USAGE = 'FILE… [--json | --facts] [--lang de|en] [--assume NAME=VALUE]';

export const INSPECT_OPTIONS = `  FILE                 output of pvecm status, zpool status, pvereport and others; - is standard input
  --json               print the report as JSON: verdict, risks, notChecked, assumptions, failures
  --facts              print only what the text shows, as JSON
  --lang de|en         language of the report (default: en)
  --assume NAME=VALUE  change an assumption; may be repeated:
                         bootSeconds=N, diskGb=N, links=N, clientLink=N (-1: separate LAN),
                         hasQdevice, hasSharedSwitch, hasBonds, hasRedundantStorage (=true or =false),
                         storage=unknown|local|replicated|ceph`;
