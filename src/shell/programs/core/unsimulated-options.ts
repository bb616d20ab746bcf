/**
 * The options of the real core utilities that the simulator lacks, keyed by program. Each list is in the format of
 * `expandNames`.
 */

export const UNSIMULATED: Readonly<Record<string, string>> = {
  awk: '-W',
  cat: '-etu',
  chmod: '-Rcf --changes --no-preserve-root --preserve-root --quiet --recursive --reference --silent',
  chown: '-HLPcfhv --changes --dereference --from --no-dereference --quiet --reference --silent --verbose',
  clear: '-TVx',
  cmp: '-bilv --ignore-initial --print-bytes --verbose',
  cp: `
    -HLPSZbdilsux --attributes-only --backup --context --copy-contents --debug --dereference
    --interactive --link --no-dereference --no-preserve --one-file-system --parents --remove-destination
    --strip-trailing-slashes --suffix --symbolic-link --update`,
  cut: '-Mz --zero-terminated',
  date: '-f --debug --file --resolution --universal',
  df: '-BPvx --block-size --exclude-type --no-sync --output --portability --sync --total',
  diff: `
    -BCDEFINSTUWXZacdelnprtvxy --context --ed --exclude --exclude-from --expand-tabs --from-file
    --horizon-lines --ifdef --ignore-blank-lines --ignore-file-name-case --ignore-matching-lines
    --ignore-tab-expansion --ignore-trailing-space --initial-tab --label --left-column --line-format
    --minimal --new-file --no-dereference --no-ignore-file-name-case --normal --paginate --palette --rcs
    --recursive --show-c-function --show-function-line --side-by-side --speed-large-files
    --starting-file --strip-trailing-cr --suppress-blank-empty --suppress-common-lines --tabsize --text
    --to-file --unidirectional-new-file --width`,
  du: `
    -0DHLPSXlt --count-links --dereference --dereference-args --exclude --exclude-from --files0-from
    --inodes --no-dereference --null --separate-dirs --si --threshold --time --time-style`,
  env: `
    -0CSv --block-signal --chdir --debug --default-signal --ignore-signal --list-signal-handling --null
    --split-string`,
  find: `
    -D --help --version
    -{amin,anewer,atime,cmin,cnewer,ctime,daystart,execdir,executable,fls,follow,fprint,fprintf,fstype,gid,group,ilname,inum,iregex,iwholename}
    -{links,lname,newer*,nogroup,noleaf,nouser,ok,okdir,perm,printf,prune,quit,readable,regex,regextype,samefile,uid,used,user,writable,xtype}`,
  grep: `
    -DITUVZabdfz --binary --binary-files --byte-offset --colour --dereference-recursive --devices
    --directories --exclude --exclude-dir --exclude-from --group-separator --include --initial-tab
    --label --no-group-separator --no-ignore-case --null --null-data --silent --text`,
  head: '-z --silent --zero-terminated',
  hostname: '-AFVbhy --all-fqdns --boot --file --nis --yp',
  id: '-Zarz --context --real --zero',
  less: `
    -ABCEGIJKLQUVWabcdfghjkmopqtuwxyz --chop-long-lines --follow-name --ignore-case --no-init
    --pattern --quit-if-one-screen --raw-control-chars`,
  ln: '-FLPSbdir --backup --directory --interactive --logical --physical --relative --suffix',
  ls: `
    -BDGHILNQTXZbcfgkmoquvwx --author --block-size --context --dereference --dereference-command-line
    --dereference-command-line-symlink-to-dir --dired --escape --file-type --format --full-time
    --group-directories-first --hide --hide-control-chars --hyperlink --ignore --ignore-backups
    --indicator-style --kibibytes --literal --no-group --quote-name --quoting-style --show-control-chars
    --sort --tabsize --time --time-style --width --zero`,
  mkdir: '-Z --context',
  more: `
    -Vcdfhlpu --clean-print --exit-on-eof --lines --logical --no-pause --plain --print-over --silent
    --squeeze`,
  mv: '-SZbiu --{backup,context,debug,exchange,interactive,no-copy,strip-trailing-slashes,suffix,update}',
  printenv: '-0 --null',
  readlink: '-sz --silent --zero',
  realpath: '-LPz --logical --physical --relative-base --relative-to --strip --zero',
  rm: '-I --one-file-system --preserve-root',
  rmdir: '-p --parents',
  sed: '-lz --null-data --debug --follow-symlinks --line-length --posix --sandbox',
  sort: `
    -CRSTimz --batch-size --buffer-size --compress-program --debug --files0-from --ignore-nonprinting
    --merge --parallel --random-sort --random-source --sort --temporary-directory --zero-terminated`,
  stat: '--cached',
  tail: '-z --max-unchanged-stats --pid --retry --silent --zero-terminated',
  tee: '-p --output-error',
  timeout: '-ksv --foreground --kill-after --preserve-status --signal --verbose',
  touch: '-dfhrt --date --no-dereference --reference --time',
  truncate: '-or --io-blocks --reference',
  uniq: '-z --group --zero-terminated',
  uptime: '-Vh',
  wc: '--files0-from --total',
  xargs: `
    -Eaeilopsx --arg-file --eof --exit --interactive --max-chars --open-tty --process-slot-var --replace
    --show`,
};

/** Options that are accepted with a note, because their effect is not simulated. */
export const IGNORED: Readonly<Record<string, string>> = {
  basename: 'zero',
  cat: 'show-nonprinting',
  chmod: 'verbose',
  df: 'all inodes si',
  dirname: 'zero',
  hostname: 'alias',
  less: 'e i M S s',
  more: 'e n s',
  nproc: 'ignore',
  realpath: 'no-symlinks',
  sed: 'separate',
  stat: 'file-system terse',
  tr: 'truncate-set1',
  w: 'short',
  xargs: 'max-procs',
};
