import type { Config } from './settings/config.ts'
import { UsageError } from '../config/flag.ts'
import { compareSettings, type Settings } from './settings/settings.ts'
import { type Brand, BrandError } from '../edge/branding/brand.ts'
import { type Log, stackOf } from '../edge/log/log.ts'
import { type Certificate, CertificateError, type CertificateFiles } from '../edge/network/tls.ts'

export type ReloadDeps = {
  /** Reads the current settings; throws `UsageError` if they are invalid. */
  read: () => { config: Config; settings: Settings }
  /** Throws `CertificateError`. */
  readCertificate: (files: CertificateFiles) => Certificate
  /** Throws `BrandError`. */
  readBrand: (path: string) => Brand
  running: {
    adjust: (config: Config) => void
    certify: (certificate: Certificate) => void
    show: (brand: Brand | null) => void
  }
  log: Log
}

const certificateFlags = new Set(['tlscert', 'tlskey'])

/**
 * Returns the SIGHUP handler. It rereads the settings, certificate and brand, applies what can change at run
 * time, and logs the result. Invalid settings change nothing; an invalid certificate or brand leaves the old
 * one in place.
 */
export function createReload(started: Settings, deps: ReloadDeps): () => void {
  const { log, running } = deps
  let current = started

  const reload = (): void => {
    const tls = current.tlscert.value !== null
    if (current.config.value === null && current.brand.value === null && !tls) {
      const reason = 'neither -config nor -tlscert nor -brand is given'
      return log({ level: 'info', event: 'nothingToReload', reason })
    }
    const { config, settings } = deps.read()
    const { taken, later, settings: next } = compareSettings(current, settings)
    running.adjust(config)
    // If TLS was removed from the settings, keep the current certificate until restart.
    const certificate = tls && config.tls ? renew(config.tls, deps) : null
    const kept = tls && !certificate
    const rebranded = rebrand(config.brand, deps)
    current = {
      ...next,
      ...(kept ? { tlscert: current.tlscert, tlskey: current.tlskey } : {}),
      ...(rebranded ? {} : { brand: current.brand }),
    }
    log({
      level: 'info',
      event: 'reloaded',
      settings: Object.fromEntries(
        Object.entries(taken).filter(
          ([name]) => (!kept || !certificateFlags.has(name)) && (rebranded || name !== 'brand'),
        ),
      ),
      ...(certificate ? { certificate: `valid until ${certificate.validTo.toISOString()}` } : {}),
    })
    if (later.length > 0)
      log({
        level: 'warn',
        event: 'restartNeeded',
        settings: later,
        reason: 'takes effect at the next start',
      })
  }

  return () => {
    try {
      reload()
    } catch (error) {
      const known = error instanceof UsageError
      log({
        level: 'error',
        event: 'reloadFailed',
        error: known ? `${error.message}; nothing is changed` : stackOf(error),
      })
    }
  }
}

/** Reloads the certificate. Returns null if the old one is kept. */
function renew(files: CertificateFiles, { readCertificate, running, log }: ReloadDeps): Certificate | null {
  try {
    const certificate = readCertificate(files)
    running.certify(certificate)
    return certificate
  } catch (error) {
    if (!(error instanceof CertificateError)) throw error
    log({ level: 'error', event: 'reloadFailed', error: `${error.message}; the old certificate stays` })
    return null
  }
}

/** Reloads the brand. Returns false if the old one is kept. */
function rebrand(path: string | null, { readBrand, running, log }: ReloadDeps): boolean {
  try {
    running.show(path === null ? null : readBrand(path))
    return true
  } catch (error) {
    if (!(error instanceof BrandError)) throw error
    log({ level: 'error', event: 'reloadFailed', error: `${error.message}; the pages stay as they are` })
    return false
  }
}
