import assert from 'node:assert/strict'
import { judgePlace, mountIn } from '../../src/risks/directory.ts'

const pod = '/var/lib/kubelet/pods/1f0c/volumes'

/** Each row: the root, mount point and type of the directory's mount, its path, and what is told. */
const places = [
  ["a container's layer", '/ / overlay', '/app/data', /container's own layer/],
  ["a rootless container's layer", '/ / fuse.fuse-overlayfs', '/data', /container's own layer/],
  ['tmpfs', '/ /run tmpfs', '/run/data', /memory \(tmpfs\)/],
  ['an emptyDir', `${pod}/kubernetes.io~empty-dir/data /data ext4`, '/data/q', /emptyDir/],
  ["an emptyDir's subPath", `${pod}/kubernetes.io~empty-dir/all/q /q xfs`, '/q', /emptyDir/],
  [
    "a container's btrfs subvolume",
    '/btrfs/subvolumes/4f2a / btrfs',
    '/data',
    /container's own layer/,
  ],
  [
    "an image's VOLUME in a pod",
    '/io.containerd.grpc.v1.cri/containers/77d0/volumes/b3c9 /data ext4',
    '/data/q',
    /VOLUME/,
  ],
  [
    "an image's VOLUME in Docker",
    `/var/lib/docker/volumes/${'5e'.repeat(32)}/_data /data ext4`,
    '/data',
    /VOLUME/,
  ],
  ['/tmp', '/ / ext4', '/tmp/data', /temporary folder/],
  ['a mounted /var/tmp', '/ /var/tmp xfs', '/var/tmp', /temporary folder/],
  ['NFS', '/ /data nfs4', '/data/q', /network file system \(nfs4\)/],
  ['a local disk', '/ / ext4', '/var/lib/q'],
  ['a folder that only starts like /tmp', '/ / ext4', '/tmpl/q'],
  ['a named volume', '/var/lib/docker/volumes/q/_data /data ext4', '/data/q'],
  ['a volume below /tmp', '/ /tmp/data ext4', '/tmp/data/q'],
  ["a persistent volume's subPath", '/q /data ext4', '/data'],
  ['btrfs', '/@var /var btrfs', '/var/lib/q'],
  ['ZFS', '/ /tank zfs', '/tank/q'],
  ["a sandbox's view of a disk", '/ /data 9p', '/data/q'],
  ['an overlay as a volume', '/ /data overlay', '/data/q'],
  ['a mount point with spaces', '/ /my\\040-\\040tmpfs ext4', '/my - tmpfs/q'],
]

describe('the place of the storage directory', () => {
  for (const [what, mount, path, pattern] of places) {
    it(`is ${pattern ? 'a' : 'no'} risk in ${what}`, () => {
      const [root, point, type] = mount.split(' ')
      const mountinfo = `310 1 0:5 / /dev rw - tmpfs none rw\n31 1 8:1 ${root} ${point} rw shared:1 master:2 - ${type} none rw\n`
      const findings = judgePlace(path, mountIn(mountinfo, '31'), { isContainer: true })
      if (pattern) assert.match(findings[0].fact, pattern)
      else assert.deepEqual(findings, [])
    })
  }

  it("is no risk on a device's own overlay", () => {
    assert.deepEqual(judgePlace('/data', { root: '/', point: '/', type: 'overlay' }, {}), [])
  })

  it("is a risk on Fly.io's root, and on an overlay that writes to memory", () => {
    const factOf = (point, around) =>
      judgePlace('/data', { root: '/', point, type: 'overlay' }, around)[0]?.fact
    assert.match(factOf('/', { isOnFly: true }), /Fly Machine's root/)
    assert.equal(factOf('/data', { isOnFly: true }), undefined)
    assert.match(factOf('/', { isOverMemory: true }), /overlay on tmpfs/)
  })

  it('is unknown if the kernel names no mount', () => {
    assert.equal(mountIn('31 1 8:1 / / rw - tmpfs none rw\n', undefined), undefined)
  })
})
