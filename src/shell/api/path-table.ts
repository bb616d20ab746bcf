/**
 * Commonly browsed API paths and their capabilities: `D` has children, `r` get, `w` set, `c` create, `d` delete.
 * `{…}` is a placeholder. An `unlisted` path exists but is omitted from its parent's listing.
 */
const TABLE = `
/ Dr---
/access Dr---
/access/acl -rw--
/access/domains Dr-c-
/access/domains/{realm} -rw-d
/access/domains/{realm}/sync ---c-
/access/groups Dr-c-
/access/groups/{groupid} -rw-d
/access/openid Dr---
/access/password --w--
/access/permissions -r---
/access/roles Dr-c-
/access/roles/{roleid} -rw-d
/access/tfa Dr---
/access/ticket -r-c-
/access/users Dr-c-
/access/users/{userid} Drw-d
/access/users/{userid}/tfa -r---
/access/users/{userid}/token Dr---
/access/users/{userid}/token/{tokenid} -rwcd
/access/users/{userid}/unlock-tfa --w--
/access/vncticket ---c- unlisted
/cluster Dr---
/cluster/acme Dr---
/cluster/backup Dr-c-
/cluster/backup-info Dr---
/cluster/bulk-action Dr---
/cluster/ceph Dr---
/cluster/config Dr-c-
/cluster/config/apiversion -r---
/cluster/config/join -r-c-
/cluster/config/nodes Dr---
/cluster/config/nodes/{node} ---cd
/cluster/config/qdevice -r---
/cluster/config/totem -r---
/cluster/firewall Dr---
/cluster/ha Dr---
/cluster/ha/groups Dr-c-
/cluster/ha/groups/{group} -rw-d
/cluster/ha/resources Dr-c-
/cluster/ha/resources/{sid} -rw-d
/cluster/ha/resources/{sid}/migrate ---c- unlisted
/cluster/ha/resources/{sid}/relocate ---c- unlisted
/cluster/ha/rules Dr-c-
/cluster/ha/rules/{rule} -rw-d
/cluster/ha/status Dr---
/cluster/ha/status/arm-ha ---c-
/cluster/ha/status/current -r---
/cluster/ha/status/disarm-ha ---c-
/cluster/ha/status/manager_status -r---
/cluster/jobs Dr---
/cluster/log -r---
/cluster/mapping Dr---
/cluster/metrics Dr---
/cluster/nextid -r---
/cluster/notifications Dr---
/cluster/options -rw--
/cluster/replication Dr-c-
/cluster/replication/{id} -rw-d
/cluster/resources -r---
/cluster/sdn Drw--
/cluster/status -r---
/cluster/tasks -r---
/nodes Dr---
/nodes/{node} Dr---
/nodes/{node}/aplinfo -r-c-
/nodes/{node}/apt Dr---
/nodes/{node}/capabilities Dr---
/nodes/{node}/ceph Dr---
/nodes/{node}/certificates Dr---
/nodes/{node}/certificates/acme Dr---
/nodes/{node}/certificates/custom ---cd
/nodes/{node}/certificates/info -r---
/nodes/{node}/config -rw--
/nodes/{node}/disks Dr---
/nodes/{node}/disks/directory Dr-c-
/nodes/{node}/disks/initgpt ---c-
/nodes/{node}/disks/list -r---
/nodes/{node}/disks/lvm Dr-c-
/nodes/{node}/disks/lvmthin Dr-c-
/nodes/{node}/disks/smart -r---
/nodes/{node}/disks/wipedisk --w--
/nodes/{node}/disks/zfs Dr-c-
/nodes/{node}/disks/zfs/{name} -r--d
/nodes/{node}/dns -rw--
/nodes/{node}/execute ---c- unlisted
/nodes/{node}/firewall Dr---
/nodes/{node}/hardware Dr---
/nodes/{node}/hosts -r-c-
/nodes/{node}/journal -r---
/nodes/{node}/lxc Dr-c-
/nodes/{node}/lxc/{vmid} Dr--d
/nodes/{node}/lxc/{vmid}/clone ---c-
/nodes/{node}/lxc/{vmid}/config -rw--
/nodes/{node}/lxc/{vmid}/feature -r--- unlisted
/nodes/{node}/lxc/{vmid}/firewall Dr---
/nodes/{node}/lxc/{vmid}/interfaces -r--- unlisted
/nodes/{node}/lxc/{vmid}/migrate -r-c-
/nodes/{node}/lxc/{vmid}/move_volume ---c- unlisted
/nodes/{node}/lxc/{vmid}/mtunnel ---c- unlisted
/nodes/{node}/lxc/{vmid}/pending -r---
/nodes/{node}/lxc/{vmid}/remote_migrate ---c- unlisted
/nodes/{node}/lxc/{vmid}/resize --w--
/nodes/{node}/lxc/{vmid}/rrd -r---
/nodes/{node}/lxc/{vmid}/rrddata -r---
/nodes/{node}/lxc/{vmid}/snapshot Dr-c-
/nodes/{node}/lxc/{vmid}/snapshot/{snapname} Dr--d
/nodes/{node}/lxc/{vmid}/snapshot/{snapname}/config -rw--
/nodes/{node}/lxc/{vmid}/snapshot/{snapname}/rollback ---c-
/nodes/{node}/lxc/{vmid}/spiceproxy ---c-
/nodes/{node}/lxc/{vmid}/status Dr---
/nodes/{node}/lxc/{vmid}/status/current -r---
/nodes/{node}/lxc/{vmid}/status/reboot ---c-
/nodes/{node}/lxc/{vmid}/status/resume ---c-
/nodes/{node}/lxc/{vmid}/status/shutdown ---c-
/nodes/{node}/lxc/{vmid}/status/start ---c-
/nodes/{node}/lxc/{vmid}/status/stop ---c-
/nodes/{node}/lxc/{vmid}/status/suspend ---c-
/nodes/{node}/lxc/{vmid}/template ---c- unlisted
/nodes/{node}/lxc/{vmid}/termproxy ---c-
/nodes/{node}/lxc/{vmid}/vncproxy ---c-
/nodes/{node}/lxc/{vmid}/vncwebsocket -r---
/nodes/{node}/migrateall ---c-
/nodes/{node}/netstat -r---
/nodes/{node}/network Drwcd
/nodes/{node}/network/{iface} -rw-d
/nodes/{node}/qemu Dr-c-
/nodes/{node}/qemu/{vmid} Dr--d
/nodes/{node}/qemu/{vmid}/agent Dr-c-
/nodes/{node}/qemu/{vmid}/clone ---c- unlisted
/nodes/{node}/qemu/{vmid}/cloudinit -rw--
/nodes/{node}/qemu/{vmid}/cloudinit/dump -r--- unlisted
/nodes/{node}/qemu/{vmid}/config -rwc-
/nodes/{node}/qemu/{vmid}/feature -r--- unlisted
/nodes/{node}/qemu/{vmid}/firewall Dr---
/nodes/{node}/qemu/{vmid}/migrate -r-c-
/nodes/{node}/qemu/{vmid}/monitor ---c-
/nodes/{node}/qemu/{vmid}/move_disk ---c- unlisted
/nodes/{node}/qemu/{vmid}/mtunnel ---c-
/nodes/{node}/qemu/{vmid}/pending -r---
/nodes/{node}/qemu/{vmid}/remote_migrate ---c-
/nodes/{node}/qemu/{vmid}/resize --w--
/nodes/{node}/qemu/{vmid}/rrd -r---
/nodes/{node}/qemu/{vmid}/rrddata -r---
/nodes/{node}/qemu/{vmid}/sendkey --w--
/nodes/{node}/qemu/{vmid}/snapshot Dr-c-
/nodes/{node}/qemu/{vmid}/snapshot/{snapname} Dr--d
/nodes/{node}/qemu/{vmid}/snapshot/{snapname}/config -rw--
/nodes/{node}/qemu/{vmid}/snapshot/{snapname}/rollback ---c-
/nodes/{node}/qemu/{vmid}/spiceproxy ---c-
/nodes/{node}/qemu/{vmid}/status Dr---
/nodes/{node}/qemu/{vmid}/status/current -r---
/nodes/{node}/qemu/{vmid}/status/reboot ---c-
/nodes/{node}/qemu/{vmid}/status/reset ---c-
/nodes/{node}/qemu/{vmid}/status/resume ---c-
/nodes/{node}/qemu/{vmid}/status/shutdown ---c-
/nodes/{node}/qemu/{vmid}/status/start ---c-
/nodes/{node}/qemu/{vmid}/status/stop ---c-
/nodes/{node}/qemu/{vmid}/status/suspend ---c-
/nodes/{node}/qemu/{vmid}/template ---c- unlisted
/nodes/{node}/qemu/{vmid}/termproxy ---c-
/nodes/{node}/qemu/{vmid}/unlink --w--
/nodes/{node}/qemu/{vmid}/vncproxy ---c-
/nodes/{node}/qemu/{vmid}/vncwebsocket -r--- unlisted
/nodes/{node}/query-url-metadata -r---
/nodes/{node}/replication Dr---
/nodes/{node}/replication/{id} Dr---
/nodes/{node}/replication/{id}/log -r---
/nodes/{node}/replication/{id}/schedule_now ---c-
/nodes/{node}/replication/{id}/status -r---
/nodes/{node}/report -r---
/nodes/{node}/rrd -r---
/nodes/{node}/rrddata -r---
/nodes/{node}/scan Dr---
/nodes/{node}/sdn Dr---
/nodes/{node}/services Dr---
/nodes/{node}/services/{service} Dr---
/nodes/{node}/services/{service}/reload ---c-
/nodes/{node}/services/{service}/restart ---c-
/nodes/{node}/services/{service}/start ---c-
/nodes/{node}/services/{service}/state -r---
/nodes/{node}/services/{service}/stop ---c-
/nodes/{node}/spiceshell ---c-
/nodes/{node}/startall ---c-
/nodes/{node}/status -r-c-
/nodes/{node}/stopall ---c-
/nodes/{node}/storage Dr---
/nodes/{node}/storage/{storage} Dr---
/nodes/{node}/storage/{storage}/content Dr-c-
/nodes/{node}/storage/{storage}/content/{volume} -rwcd
/nodes/{node}/storage/{storage}/download-url ---c-
/nodes/{node}/storage/{storage}/file-restore Dr---
/nodes/{node}/storage/{storage}/import-metadata -r--- unlisted
/nodes/{node}/storage/{storage}/prunebackups -r--d
/nodes/{node}/storage/{storage}/rrd -r---
/nodes/{node}/storage/{storage}/rrddata -r---
/nodes/{node}/storage/{storage}/status -r---
/nodes/{node}/storage/{storage}/upload ---c-
/nodes/{node}/subscription -rwcd
/nodes/{node}/suspendall ---c-
/nodes/{node}/syslog -r---
/nodes/{node}/tasks Dr---
/nodes/{node}/tasks/{upid} Dr--d
/nodes/{node}/tasks/{upid}/log -r---
/nodes/{node}/tasks/{upid}/status -r---
/nodes/{node}/termproxy ---c-
/nodes/{node}/time -rw--
/nodes/{node}/version -r---
/nodes/{node}/vncshell ---c-
/nodes/{node}/vncwebsocket -r--- unlisted
/nodes/{node}/vzdump ---c-
/nodes/{node}/vzdump/defaults -r--- unlisted
/nodes/{node}/vzdump/extractconfig -r--- unlisted
/nodes/{node}/wakeonlan ---c-
/pools Drwcd
/pools/{poolid} -rw-d
/storage Dr-c-
/storage/{storage} -rw-d
/version -r---
`;

export interface ApiPath {
  /** The path with placeholders, e.g. `/nodes/{node}/qemu`. */
  readonly pattern: string;
  /** The capability letters as in `TABLE`, e.g. `Dr-c-`. */
  readonly capabilities: string;
  /** Omitted from its parent's listing. */
  readonly isUnlisted: boolean;
}

/** All known API paths, in alphabetical order. */
export const apiPaths: readonly ApiPath[] = TABLE.trim()
  .split('\n')
  .map((line) => {
    const [pattern = '', capabilities = '', mark] = line.split(' ');
    return { pattern, capabilities, isUnlisted: mark === 'unlisted' };
  });
