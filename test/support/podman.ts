import { execFile, execFileSync, spawn, spawnSync } from 'node:child_process'
import { cp, mkdtemp, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import {
  type BaseImage,
  buildImage,
  denoImage,
  layOut,
  nodeImage,
  npm,
  postgresImage,
} from './base-images.ts'
import { builtBundle, currentRuntime, denoBinary, Plenum } from './server.ts'

/** A working podman, or the reason why containers cannot run here. */
export type Found = { podman: Podman; lack?: never } | { podman?: never; lack: string }

/** The exit code and output of a program. */
export interface Said {
  code: number
  stdout: string
  stderr: string
}

const checkout = fileURLToPath(new URL('../..', import.meta.url))
const buildBase = 'localhost/build-base'
const runtimeBase = 'localhost/runtime-base'

/** podman's default limits are higher than a root without all capabilities can grant. */
export const limits = ['--ulimit=nofile=4096:4096', '--ulimit=nproc=4096:4096']

/** The restrictions on every container in this suite. */
export const confined = ['--read-only', '--cap-drop=all']

/** podman with its own storage, which has stand-ins for the public base images. */
export class Podman {
  readonly #folder: string
  readonly #globals: string[]

  private constructor(folder: string, driver: string) {
    this.#folder = folder
    const place = (name: string): string => join(folder, name)
    this.#globals = [
      ...['--root', place('root'), '--runroot', place('run'), '--tmpdir', place('tmp')],
      ...['--storage-driver', driver, '--cgroup-manager', 'cgroupfs', '--events-backend', 'none'],
    ]
  }

  /** Tries to run a container, which is the only reliable check. */
  static async find(): Promise<Found> {
    if (spawnSync('podman', ['--version']).status !== 0) return { lack: 'there is no podman' }
    if (process.getuid?.() !== 0) return { lack: 'podman is tried as root only' }
    let lack = ''
    for (const driver of ['overlay', 'vfs']) {
      const podman = new Podman(await mkdtemp(join(tmpdir(), 'plenum-podman-')), driver)
      try {
        await podman.#importBases()
        await podman.#chooseRuntime()
        return { podman }
      } catch (error) {
        lack = `podman cannot run a container here: ${String(error)}`
        await podman.remove()
      }
    }
    return { lack }
  }

  /** Builds a Containerfile target, in the format that keeps HEALTHCHECK. */
  async build(image: string, target: string, commit: string): Promise<void> {
    const cache = npm('config', 'get', 'cache')
    await this.must(
      ...['build', '--format=docker', '--layers=false', '--network=host', ...limits],
      ...[`--target=${target}`, `--tag=${image}`, `--volume=${cache}:/root/.npm`],
      `--build-arg=PLENUM_COMMIT=${commit}`,
      `--build-arg=BUILD_IMAGE=${buildBase}`,
      `--build-arg=${target.toUpperCase()}_IMAGE=${runtimeBase}`,
      checkout,
    )
  }

  /** Builds the target `data` on the PostgreSQL in `bin`, with the bundle of this checkout in place of the build stage. */
  async buildData(image: string, bin: string): Promise<void> {
    const stage = join(this.#folder, 'stage')
    await layOut(stage, await buildImage())
    await cp(builtBundle, join(stage, 'build/dist/plenum.js'))
    await this.#import('localhost/postgres-base', postgresImage(bin))
    await this.must(
      ...[
        'build',
        '--format=docker',
        '--layers=false',
        '--network=host',
        ...limits,
        '--target=data',
        `--tag=${image}`,
      ],
      ...[`--build-context=build=${stage}`, `--build-arg=BUILD_IMAGE=${buildBase}`],
      ...['--build-arg=POSTGRES_IMAGE=localhost/postgres-base', checkout],
    )
  }

  /** This podman as a command of the shell. */
  get command(): string {
    return [execFileSync('which', ['podman'], { encoding: 'utf8' }).trim(), ...this.#globals].join(' ')
  }

  /** Lists the files of an image that are not in its base. */
  async filesBesidesBase(image: string): Promise<string[]> {
    const [base, all] = [await this.#files(runtimeBase), await this.#files(image)]
    return [...all].filter((file) => !base.has(file))
  }

  /** Reads a file from an image. */
  async file(image: string, path: string): Promise<string> {
    const root = (await this.must('image', 'mount', image)).trim()
    try {
      return await readFile(join(root, path), 'utf8')
    } finally {
      await this.must('image', 'unmount', image)
    }
  }

  /**
   * Runs `podman run` in the foreground, capturing the server's output. It exits by itself if this process
   * cannot stop it. `passedSocket` is the descriptor of a listening socket, which is passed as systemd would.
   */
  run(listen: string, args: string[], passedSocket?: number): Plenum {
    const command = ['podman', ...this.#globals, 'run', '--timeout=240', ...args]
    const activation = passedSocket === undefined ? '' : 'LISTEN_PID=$$ LISTEN_FDS=1 '
    const child = spawn('/bin/sh', ['-c', `${activation}exec "$@"`, 'sh', ...command], {
      stdio: ['ignore', 'pipe', 'pipe', ...(passedSocket === undefined ? [] : [passedSocket])],
    })
    return new Plenum(child, listen)
  }

  /** Runs a podman command to completion. */
  ask(...args: string[]): Promise<Said> {
    return new Promise((resolve) => {
      execFile('podman', [...this.#globals, ...args], { maxBuffer: 1 << 26 }, (error, stdout, stderr) => {
        const code = error === null ? 0 : typeof error.code === 'number' ? error.code : -1
        resolve({ code, stdout, stderr })
      })
    })
  }

  /** Like `ask`, but throws on failure. */
  async must(...args: string[]): Promise<string> {
    const { code, stdout, stderr } = await this.ask(...args)
    if (code !== 0) throw new Error(`podman ${args[0]} ended with ${code}: ${stderr.trim().slice(-2000)}`)
    return stdout
  }

  /** Stops all containers and removes everything. */
  async remove(): Promise<void> {
    await this.ask('rm', '--all', '--force', '--time=0')
    await this.ask('image', 'unmount', '--all')
    spawnSync('umount', [join(this.#folder, 'root', 'overlay')]) // which the driver mounts on itself
    await rm(this.#folder, { recursive: true, force: true })
  }

  /** With some cgroup configurations, only one of the runtimes works. */
  async #chooseRuntime(): Promise<void> {
    const installed = ['crun', 'runc'].filter((name) => spawnSync(name, ['--version']).status === 0)
    const tries: Said[] = []
    for (const name of installed) {
      const command = ['run', '--rm', '--network=none', ...limits, runtimeBase, runtimePath(), '--version']
      this.#globals.push('--runtime', name)
      const said = await this.ask(...command)
      if (said.code === 0) return
      tries.push(said)
      this.#globals.splice(-2)
    }
    throw new Error(tries.map(({ stderr }) => stderr.trim()).join('; ') || 'there is neither crun nor runc')
  }

  async #importBases(): Promise<void> {
    await this.#import(buildBase, await buildImage())
    await this.#import(runtimeBase, currentRuntime() === 'deno' ? denoImage(denoBinary) : nodeImage())
  }

  async #import(image: string, contents: BaseImage): Promise<void> {
    const root = await mkdtemp(join(this.#folder, 'files-'))
    await layOut(root, contents)
    const archive = `${root}.tar`
    execFileSync('tar', ['-C', root, '--owner=0', '--group=0', '--mode=go=u-w', '-cf', archive, '.'])
    const settings = Object.entries(contents.env ?? {}).map(
      ([name, value]) => `--change=ENV ${name}=${value}`,
    )
    await this.must('import', '--quiet', ...settings, archive, image)
    await rm(root, { recursive: true })
    await rm(archive)
  }

  async #files(image: string): Promise<Set<string>> {
    const root = (await this.must('image', 'mount', image)).trim()
    try {
      const found = execFileSync('find', [root, '-mindepth', '1', '-printf', '/%P\n'], { encoding: 'utf8' })
      return new Set(found.split('\n').filter((line) => line !== ''))
    } finally {
      await this.must('image', 'unmount', image)
    }
  }
}

/** The path of the runtime under test in the public images. */
const runtimePath = (): string => (currentRuntime() === 'deno' ? '/bin/deno' : '/nodejs/bin/node')
