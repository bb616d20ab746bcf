- id: M10-P1
  type: picture
  lesson: L10.2
  source:
    title: 'Proxmox VE: Deploy Hyper-Converged Ceph Cluster'
    url: https://pve.proxmox.com/wiki/Deploy_Hyper-Converged_Ceph_Cluster
  read:
    de: '#drei-nodes-verkraften-einen-ausfall'
    en: '#three-nodes-tolerate-one-failure'
  levels: [1]
  example:
    nodes: [on osd, on failed, on osd]
    size: 3
    minSize: 2

- id: M10-P2
  type: picture
  lesson: L10.3
  source:
    title: 'Proxmox VE: Deploy Hyper-Converged Ceph Cluster'
    url: https://pve.proxmox.com/wiki/Deploy_Hyper-Converged_Ceph_Cluster
  read:
    de: '#der-zweite-ausfall-hält-alles-an'
    en: '#the-second-failure-stops-everything'
  levels: [2, 3]
  example:
    nodes: [on mon osd, on mon osd, off mon osd, on osd, on osd]
    size: 3
    minSize: 2
