/** Typical commands and Starts of format 2, for the compressor's dictionary. Frozen: links depend on every character. */
export const KNOWN_STARTS = [
  "timedatectl | grep synchronized | tail -n 2 pvecm status | grep -E 'votes:|Quorum:|Flags' pvesr status | cut -c 1-33,97- --features nesting=1 ssh PMX2 zfs list -H -t snapshot -o name | grep -E 'downtime|migration finished' | grep -E 'shutdown|container|finished' journalctl -u pve-ha-crm -o cat | grep -E 'vm:100.*from|fencing:' explain | tail -n 5 zpool status -x | grep Total systemctl is-active corosync-qnetd grep -A5 vmdata /etc/pve/storage.cfg | grep service",
  '{"s":{"cluster":"empty-pair","release":"8.4","setup":[{"lab":"LAB-02"},{"demo":"arm"},{"line":"PMX1# ","exit":"any"},"@ advance 5s"],"showSetup":true},"n":1,"b":0,"e":',
  '{"s":{"cluster":"pair-qdevice","workload":{"pools":[{"name":"tank","vdevs":"mirror sda sdb","storage":"vmdata"}],"guests":[',
  '{"id":100,"type":"vm","name":"web","memoryMib":4096,"storage":"vmdata","diskGib":32,"replication":{"schedule":"*/5"},"ha":true},',
  '{"id":101,"type":"ct","name":"test","memoryMib":512,"storage":"vmdata","diskGib":8,"replication":{"schedule":"*/5"},"ha":true}]}},',
  '"n":1,"b":70000,"e":400000,"o":"","w":"","t":[0,0,0,',
].join('');
