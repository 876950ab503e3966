import type { VNode } from 'preact'
import { useState } from 'preact/hooks'
import { currentAddress, hrefOf } from '../address.js'
import type { ApiError } from '../api.js'
import { keeperCommand } from '../parts/commands.js'
import { errorLine } from '../parts/inline.js'
import { choose, isLocal, settings } from '../settings.js'
import { t } from '../words.js'

/** The login form. It keeps the current URL, so that a shared link opens its view after the login. */
export function Login({ error }: { readonly error?: ApiError | undefined }): VNode {
  const [token, setToken] = useState('')
  const submit = (event: Event): void => {
    event.preventDefault()
    if (currentAddress().view === 'login') location.hash = hrefOf('')
    choose('token', token.trim())
  }
  // `keeper console` has the credentials.
  if (isLocal)
    return (
      <div>
        <h1>{t('No access')}</h1>
        {errorLine(error)}
      </div>
    )
  return (
    <form onSubmit={submit}>
      <h1>{t('Log in')}</h1>
      {!isSecureContext && (
        <p class="wrong">{t('This connection has no TLS. Others on the network can read your token.')}</p>
      )}
      <label>
        {t('Token')}
        <input
          type="password"
          required
          pattern="\s*[!-~]+\s*"
          value={token}
          onInput={(event) => setToken(event.currentTarget.value)}
        />
      </label>
      {settings.token && errorLine(error)}
      <button type="submit">{t('Log in')}</button>
      <p class="dim">{t('The token stays in this tab until you close it. An administrator creates tokens:')}</p>
      {keeperCommand('token', 'create', 'NAME')}
    </form>
  )
}
