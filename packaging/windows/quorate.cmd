@echo off
rem The quorate command. It runs in the app's own Node.
setlocal
set ELECTRON_RUN_AS_NODE=1
"%~dp0..\Quorate.exe" "%~dp0..\resources\app.asar\out\main\cli.js" %*
exit /b %ERRORLEVEL%
