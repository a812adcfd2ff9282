import { createContext } from 'preact'
import { useContext } from 'preact/hooks'
import type { Overview } from '../../../association/data.ts'

export const OwnRole = createContext<Overview['role']>('administrator')

/** The role of whoever is signed in. Pages leave out what the server would refuse it. */
export const useRole = (): Overview['role'] => useContext(OwnRole)
