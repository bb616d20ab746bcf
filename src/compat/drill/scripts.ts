/** Script parts that several drills share. */

/** Edits corosync.conf as the admin guide does: a copy, a higher version, then the rename. */
export function editCorosync(expression: string): string {
  return `{a}# cp /etc/pve/corosync.conf /etc/pve/corosync.conf.new
    {a}# sed -i -e '${expression}' -e 's/config_version: .*/config_version: 5/' /etc/pve/corosync.conf.new
    {a}# mv /etc/pve/corosync.conf.new /etc/pve/corosync.conf
    @ advance 20s`;
}

export function moveConfig(from: string, to: string): string {
  return `mv /etc/pve/nodes/${from}/qemu-server/{vm}.conf /etc/pve/nodes/${to}/qemu-server/`;
}
